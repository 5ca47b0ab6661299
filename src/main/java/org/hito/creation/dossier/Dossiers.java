package org.hito.creation.dossier;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;

/**
 * Reads the form answers that an initiative's team entered in each creation phase; together they are the phase's
 * dossier. The newest version of each form counts, and earlier ones remain stored.
 */
@Component
public class Dossiers {

    /**
     * A step with its versions.
     *
     * @param entry the newest version
     * @param earlier the versions before, oldest first
     */
    public record Step(FormEntry entry, List<FormEntry> earlier) {}

    private static final String FOUNDING = "founding";

    private final FormEntries entries;

    Dossiers(FormEntries entries) {
        this.entries = entries;
    }

    /** The steps of a phase in the order in which they were first done. */
    public List<Step> of(UUID initiative, Phase phase) {
        return steps(entries(initiative, phase));
    }

    /** Every version of every step of a phase, oldest first. */
    public List<FormEntry> entries(UUID initiative, Phase phase) {
        return entries.of(initiative).stream().filter(it -> isIn(phase, it)).toList();
    }

    static boolean isIn(Phase phase, FormEntry entry) {
        return phaseOf(entry).filter(phase::equals).isPresent();
    }

    static List<Step> steps(List<FormEntry> inPhase) {
        return FormEntry.versions(inPhase).stream()
                .map(all -> new Step(all.getLast(), List.copyOf(all.subList(0, all.size() - 1))))
                .toList();
    }

    /** The newest version of a form in a phase. */
    public Optional<FormEntry> newest(UUID initiative, Phase phase, String form) {
        return of(initiative, phase).stream()
                .map(Step::entry)
                .filter(it -> it.form().equals(form))
                .findFirst();
    }

    /** A step and the phase that it belongs to. */
    record Found(Phase phase, FormEntry entry) {}

    /** The newest version of a form, whatever its phase. */
    Optional<Found> find(UUID initiative, String form) {
        return entries.newest(initiative, form).flatMap(it -> phaseOf(it).map(phase -> new Found(phase, it)));
    }

    /**
     * Earlier releases stored no phase for the launch. It belongs to the phase that it opens, and so do the steps that a chamber
     * adds to the founding.
     */
    static Optional<Phase> phaseOf(FormEntry entry) {
        return entry.partOf().equals(PhaseModels.LIFECYCLE) || (entry.partOf().equals(FOUNDING) && entry.isOwnStep())
                ? Optional.of(Phase.IMPLEMENTATION)
                : PhaseModels.phase(entry.partOf());
    }
}
