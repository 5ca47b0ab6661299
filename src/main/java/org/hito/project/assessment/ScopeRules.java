package org.hito.project.assessment;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.workflow.engine.Decisions.Evaluation;

/**
 * Prepares the inputs of the decision table that checks whether a project is within the remit of the initiative's
 * management, and converts its result to warnings ({@link ScopeFlag}).
 */
public final class ScopeRules {

    static final String DECISION = "scope-of-direction";

    /** The keys of the screening questions, in form order. */
    public static final List<String> FACTS =
            List.of("institutionalGap", "otherAgenda", "purpose", "operativeTasks", "problem", "horizon", "decisions");

    private ScopeRules() {}

    static Map<String, Object> inputs(Map<String, String> answers) {
        Map<String, Object> inputs = new LinkedHashMap<>();
        FACTS.forEach(fact -> inputs.put(fact, answers.getOrDefault(fact, "")));
        return inputs;
    }

    static List<ScopeFlag> flags(Evaluation evaluation) {
        return evaluation.rows().stream()
                .map(row -> new ScopeFlag(row.text("rule"), row.text("reason"), null))
                .toList();
    }
}
