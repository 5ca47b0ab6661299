package org.hito.creation.milestone;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.creation.dossier.Dossiers;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.phase.FormTitles;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.Remarks;
import org.hito.form.FormOption;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Loads the council's remarks on a milestone that it sent back for rework, and the steps of the phase that can be redone. */
@Component
public class ReturnedMilestoneLoader {

    /** Forms that belong to the submission itself. */
    private static final Set<String> NO_STEPS = Set.of("answer-remarks", "justify-gaps", "submit-milestone");

    private final Initiatives initiatives;
    private final Remarks remarks;
    private final Dossiers dossiers;
    private final FormTitles titles;
    private final MessageSource messages;
    private final FrozenDossiers frozen;

    ReturnedMilestoneLoader(
            Initiatives initiatives,
            Remarks remarks,
            Dossiers dossiers,
            FormTitles titles,
            MessageSource messages,
            FrozenDossiers frozen) {
        this.initiatives = initiatives;
        this.remarks = remarks;
        this.dossiers = dossiers;
        this.titles = titles;
        this.messages = messages;
        this.frozen = frozen;
    }

    /** Returns the remarks of the last return, or the return itself if it had none. A recall since then is listed last, to be answered too. */
    public List<Remarks.Numbered> remarks(UUID initiative, Phase phase) {
        Milestone milestone = initiatives.get(initiative).milestone(phase);
        if (milestone.status() == MilestoneStatus.PENDING) {
            List<Remarks.Numbered> rows = new ArrayList<>(frozen.lastDecided(initiative, phase, milestone.round())
                    .map(it -> remarks.on(initiative, phase, it.round()))
                    .orElse(List.of()));
            rows.add(new Remarks.Numbered(rows.size() + 1, text("submitter"), text("recalled"), List.of()));
            return rows;
        }
        List<Remarks.Numbered> written = remarks.on(initiative, phase, milestone.round());
        return written.isEmpty()
                ? List.of(new Remarks.Numbered(1, text("council"), text("no-remark"), List.of()))
                : written;
    }

    /** The answers that the recalled submission gave to the council's remarks, in their order. Empty after a return. */
    public List<String> earlierAnswers(UUID initiative, Phase phase) {
        if (initiatives.get(initiative).milestone(phase).status() != MilestoneStatus.PENDING) {
            return List.of();
        }
        return dossiers.of(initiative, phase).stream()
                .map(Dossiers.Step::entry)
                .filter(it -> it.form().equals("answer-remarks"))
                .flatMap(it -> it.data().path("remarks").valueStream())
                .limit(remarks(initiative, phase).size() - 1L)
                .map(it -> it.path("answer").asString(""))
                .toList();
    }

    /** Steps of the phase that were done, by their forms. */
    public List<FormOption> steps(UUID initiative, Phase phase) {
        return dossiers.of(initiative, phase).stream()
                .map(Dossiers.Step::entry)
                .filter(it -> it.process().equals(PhaseModels.process(phase)) && !NO_STEPS.contains(it.form()))
                .map(it -> new FormOption(it.form(), titles.of(it)))
                .distinct()
                .toList();
    }

    private String text(String key) {
        return messages.getMessage("creation.returned." + key, null, LocaleContextHolder.getLocale());
    }
}
