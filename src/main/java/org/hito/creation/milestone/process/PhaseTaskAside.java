package org.hito.creation.milestone.process;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.dossier.Dossiers;
import org.hito.creation.gap.Justifications;
import org.hito.creation.phase.FormTitles;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.VoteDelayMessages;
import org.hito.initiative.Initiatives;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Adds to a phase's task pages the council's latest remarks, links to the forms completed so far, instructions and
 * warnings.
 */
@Component
class PhaseTaskAside implements TaskAside {

    private final Initiatives initiatives;
    private final TaskRemarks remarks;
    private final Dossiers dossiers;
    private final FormTitles titles;
    private final MessageSource messages;
    private final VoteDelayMessages voteDelayMessages;

    PhaseTaskAside(
            Initiatives initiatives,
            TaskRemarks remarks,
            Dossiers dossiers,
            FormTitles titles,
            MessageSource messages,
            VoteDelayMessages voteDelayMessages) {
        this.initiatives = initiatives;
        this.remarks = remarks;
        this.dossiers = dossiers;
        this.titles = titles;
        this.messages = messages;
        this.voteDelayMessages = voteDelayMessages;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        Optional<Phase> phase = PhaseModels.phase(task.process());
        if (phase.isEmpty() || task.initiative() == null) {
            return List.of();
        }
        return List.of(
                remarks.of(task, phase.get()).others(),
                new Section(text("creation.aside.dossier"), false, steps(task.initiativeId(), phase.get())));
    }

    /** The remarks that name the task's step, or for the justification the way to close its gaps. */
    @Override
    public List<Line> essentials(TaskFacts task) {
        if (task.form().equals(Justifications.FORM)) {
            return List.of(new Line(
                    text("creation.aside.close-gaps"),
                    text("creation.aside.close-gaps.how"),
                    "/initiatives/" + task.initiative() + "#phase-checks"));
        }
        return PhaseModels.phase(task.process())
                .filter(it -> task.initiative() != null)
                .map(it -> remarks.of(task, it).own())
                .orElse(List.of());
    }

    /** A recall follows the path of a return, whose task says that the council returned the milestone. */
    @Override
    public Optional<String> instructions(TaskFacts task) {
        return PhaseModels.phase(task.process())
                .filter(it -> task.form().equals("answer-remarks") && task.initiative() != null)
                .filter(it -> initiatives.get(task.initiativeId()).milestone(it).status() == MilestoneStatus.PENDING)
                .map(it -> text("creation.recalled.instructions"));
    }

    @Override
    public List<String> warnings(TaskFacts task) {
        return PhaseModels.phase(task.process())
                .filter(it -> task.form().equals("submit-milestone"))
                .flatMap(it -> voteDelayMessages.beforeSubmission(task.initiativeId(), it))
                .stream()
                .toList();
    }

    private List<Line> steps(UUID initiative, Phase phase) {
        String path = "/initiatives/" + initiative + "/dossier?phase=" + phase + "#";
        return dossiers.of(initiative, phase).stream()
                .map(Dossiers.Step::entry)
                .map(it -> new Line(titles.of(it), null, path + it.form()))
                .distinct()
                .toList();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
