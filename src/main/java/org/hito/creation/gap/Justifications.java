package org.hito.creation.gap;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.check.CheckedGaps;
import org.hito.creation.check.PhaseChecks;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.hito.workflow.task.answer.FormEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Matches a phase's completed justification with the gaps that its checks last found. */
@Component
public class Justifications {

    public static final String FORM = "justify-gaps";

    /**
     * @param answers without the rows of closed gaps; null if no row is left
     * @param unjustified the keys of the gaps that have no measure
     */
    public record Justification(@Nullable ObjectNode answers, List<String> unjustified) {}

    private final PhaseChecks checks;
    private final JustificationTable table;

    Justifications(PhaseChecks checks, JustificationTable table) {
        this.checks = checks;
        this.table = table;
    }

    /** @param entries the initiative's entries, oldest first */
    public Justification of(UUID initiative, Phase phase, int round, List<FormEntry> entries) {
        Optional<CheckedGaps> gaps = entries.isEmpty() ? Optional.empty() : checks.lastGaps(initiative, phase, round);
        return of(initiative, phase, gaps.orElse(new CheckedGaps(round, List.of())), entries);
    }

    Justification of(UUID initiative, Phase phase, CheckedGaps gaps, List<FormEntry> entries) {
        Measures measures = entries.stream()
                .filter(it -> it.form().equals(FORM) && it.process().equals(PhaseModels.process(phase)))
                .reduce((earlier, later) -> later)
                .map(it -> Measures.NONE.with(askedIn(initiative, it, gaps), it.data()))
                .orElse(Measures.NONE);
        List<String> justified = gaps.keys().stream().filter(measures::covers).toList();
        return new Justification(
                justified.isEmpty() ? null : measures.answersFor(justified),
                gaps.keys().stream().filter(it -> !measures.covers(it)).toList());
    }

    /** Earlier releases stored no keys. Their rows follow the stored check, and {@link RecheckGaps} stores the keys before that changes. */
    private List<String> askedIn(UUID initiative, FormEntry entry, CheckedGaps gaps) {
        CheckedGaps asked = table.of(initiative).getOrDefault(entry.task(), gaps);
        boolean fits = asked.round() == gaps.round()
                && asked.keys().size() == entry.data().path(Measures.ROWS).size();
        return fits ? asked.keys() : List.of();
    }
}
