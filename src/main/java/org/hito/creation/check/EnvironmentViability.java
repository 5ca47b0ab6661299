package org.hito.creation.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.council.rule.RuleMessage;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.engine.Decisions.Evaluation;
import tools.jackson.databind.JsonNode;

/**
 * Evaluates whether an initiative's environment is favourable: business capacity, institutional capacity, political
 * will and market dynamics. The initiative's team rates these four, and a DMN decision table weighs the ratings.
 */
public final class EnvironmentViability {

    public static final String DECISION = "environment-viability";

    /** Keys of the ratings, in the order of the radar. */
    public static final List<String> CONDITIONS =
            List.of("businessCapacity", "institutionalCapacity", "politicalWill", "marketDynamics");

    private EnvironmentViability() {}

    static Map<String, Object> inputs(JsonNode assessment) {
        Map<String, Object> inputs = new LinkedHashMap<>();
        CONDITIONS.forEach(
                condition -> inputs.put(condition, assessment.path(condition).asString("NONE")));
        return inputs;
    }

    static PhaseCheck check(Evaluation evaluation) {
        List<RuleMessage> reasons =
                evaluation.rows().stream().map(row -> reason(evaluation, row)).toList();
        boolean met =
                evaluation.rows().stream().allMatch(row -> row.text("verdict").equals("FAVOURABLE"));
        return new PhaseCheck(
                PhaseCheck.Kind.ENVIRONMENT,
                met,
                reasons,
                met ? List.of() : reasons,
                evaluation.reference(),
                evaluation.rules());
    }

    static RuleMessage reason(Evaluation evaluation, Decisions.Row row) {
        return new RuleMessage("reason." + evaluation.decision() + "." + row.text("reason"), List.of());
    }
}
