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

    static CheckResult check(Evaluation evaluation) {
        // A chamber's table may give no reason. The check is then met, and is listed under its subject.
        List<RuleMessage> reasons = evaluation.rows().isEmpty()
                ? List.of(CheckSubject.ENVIRONMENT.requirement())
                : evaluation.rows().stream().map(row -> reason(evaluation, row)).toList();
        boolean met =
                evaluation.rows().stream().allMatch(row -> row.text("verdict").equals("FAVOURABLE"));
        long good = CONDITIONS.stream()
                .filter(it -> isGood(String.valueOf(evaluation.inputs().get(it))))
                .count();
        List<RuleMessage> figures = List.of(Figures.of("conditions", good, CONDITIONS.size()));
        List<CheckResult.Point> points = reasons.stream()
                .map(it -> new CheckResult.Point(it, met, CheckSubject.ENVIRONMENT, figures))
                .toList();
        return new CheckResult(
                PhaseCheck.of(PhaseCheck.Kind.ENVIRONMENT, points, evaluation.reference(), evaluation.rules()),
                evaluation.inputs(),
                points);
    }

    static boolean isGood(String rating) {
        return rating.equals("HIGH") || rating.equals("MEDIUM");
    }

    static RuleMessage reason(Evaluation evaluation, Decisions.Row row) {
        return new RuleMessage("reason." + evaluation.decision() + "." + row.text("reason"), List.of());
    }
}
