package org.hito.project.assessment;

import java.util.List;
import org.hito.project.register.Gate;
import org.jspecify.annotations.Nullable;

/**
 * The result of assessing a project at a gate (the review that ends a stage): its score and unmet criteria.
 *
 * @param unmet keys of the mandatory criteria that are not met
 * @param score 0 to 100; null on the short path, which has no ratings
 * @param source the decision table of the weights, with its version
 * @param rules the rows of the table that applied
 */
public record Assessment(
        Gate gate, List<String> unmet, @Nullable Integer score, List<Part> parts, String source, List<String> rules) {

    public static Assessment unscored(Gate gate, List<String> unmet) {
        return new Assessment(gate, unmet, null, List.of(), "", List.of());
    }

    /** @param rating HIGH, MEDIUM, LOW or NONE */
    public record Part(String criterion, int weight, String rating, int points) {}

    public boolean mandatoryCriteriaMet() {
        return unmet.isEmpty();
    }
}
