package org.hito.project.assessment;

import java.util.List;
import java.util.Map;
import org.hito.project.register.Gate;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.engine.Decisions.Evaluation;

/**
 * Calculates a project's score at a gate (the review that ends a stage), from its ratings and the criteria weights in
 * the region's decision table.
 */
public final class GateCriteria {

    public static final String DECISION = "gate-criteria";

    /** The percentage of a criterion's weight that each rating earns. */
    private static final Map<String, Integer> WORTH = Map.of("HIGH", 100, "MEDIUM", 67, "LOW", 33, "NONE", 0);

    private GateCriteria() {}

    public static Map<String, Object> inputs(Gate gate) {
        return Map.of("gate", gate.name());
    }

    public static Assessment assess(Gate gate, List<String> unmet, Map<String, String> answers, Evaluation evaluation) {
        List<Assessment.Part> parts = evaluation.rows().stream()
                .map(row -> part(row.text("criterion"), weight(row), answers))
                .toList();
        int weights = parts.stream().mapToInt(Assessment.Part::weight).sum();
        int points = parts.stream().mapToInt(Assessment.Part::points).sum();
        return new Assessment(
                gate,
                unmet,
                weights == 0 ? 0 : Math.round(points * 100f / weights),
                parts,
                evaluation.reference(),
                evaluation.rules());
    }

    private static int weight(Decisions.Row row) {
        return Integer.parseInt(row.text("weight"));
    }

    private static Assessment.Part part(String criterion, int weight, Map<String, String> answers) {
        String rating = answers.getOrDefault(criterion, "NOT_ASSESSED");
        return new Assessment.Part(
                criterion, weight, rating, Math.round(weight * WORTH.getOrDefault(rating, 0) / 100f));
    }
}
