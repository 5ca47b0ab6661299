package org.hito.creation.gap;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.check.CheckedGaps;
import org.hito.creation.check.Figures;
import org.hito.creation.check.PhaseCheck;
import org.hito.creation.check.PhaseChecks;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.hito.workflow.task.answer.FormEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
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
    private final MessageSource messages;

    Justifications(PhaseChecks checks, JustificationTable table, MessageSource messages) {
        this.checks = checks;
        this.table = table;
        this.messages = messages;
    }

    /**
     * Each row gets the figures of these checks, which may have changed since its measure was written.
     *
     * @param current the checks of this submission; empty if they have not run
     * @param entries the initiative's entries, oldest first
     */
    public Justification of(
            UUID initiative, Phase phase, int round, List<PhaseCheck> current, List<FormEntry> entries) {
        Optional<CheckedGaps> last = entries.isEmpty() ? Optional.empty() : checks.lastGaps(initiative, phase, round);
        CheckedGaps stored = last.orElse(new CheckedGaps(round, List.of()));
        Measures measures = measures(initiative, phase, stored, entries);
        List<String> gaps = (current.isEmpty() ? stored : CheckedGaps.of(round, current)).keys();
        List<String> justified = gaps.stream().filter(measures::covers).toList();
        ObjectNode answers = measures.answersFor(justified);
        for (int i = 0; i < justified.size(); i++) {
            String gap = justified.get(i);
            if (answers.path(Measures.ROWS).get(i) instanceof ObjectNode row
                    && row.has("gap")
                    && current.stream().anyMatch(it -> it.figures().containsKey(gap))) {
                row.put("gap", Figures.sentence(gap, current, messages));
            }
        }
        return new Justification(justified.isEmpty() ? null : answers, measures.notCovering(gaps));
    }

    /** The keys of the gaps that have no measure. */
    List<String> unjustified(UUID initiative, Phase phase, CheckedGaps gaps, List<FormEntry> entries) {
        return measures(initiative, phase, gaps, entries).notCovering(gaps.keys());
    }

    private Measures measures(UUID initiative, Phase phase, CheckedGaps stored, List<FormEntry> entries) {
        return entries.stream()
                .filter(it -> it.form().equals(FORM) && it.process().equals(PhaseModels.process(phase)))
                .reduce((earlier, later) -> later)
                .map(it -> Measures.NONE.with(askedIn(initiative, it, stored), it.data()))
                .orElse(Measures.NONE);
    }

    /** Earlier releases stored no keys. Their rows follow the stored check, and {@link RecheckGaps} stores the keys before that changes. */
    private List<String> askedIn(UUID initiative, FormEntry entry, CheckedGaps gaps) {
        CheckedGaps asked = table.of(initiative).getOrDefault(entry.task(), gaps);
        boolean fits = asked.round() == gaps.round()
                && asked.keys().size() == entry.data().path(Measures.ROWS).size();
        return fits ? asked.keys() : List.of();
    }
}
