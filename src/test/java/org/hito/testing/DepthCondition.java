package org.hito.testing;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the tests whose {@link AtDepth} is deeper than this build. {@code test-report.mjs} counts them by the reason given here. */
class DepthCondition implements ExecutionCondition {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return context.getElement()
                .map(it -> it.getAnnotation(AtDepth.class))
                .map(AtDepth::value)
                .filter(it -> it.compareTo(Depth.BUILD) > 0)
                .map(it -> ConditionEvaluationResult.disabled("Runs at depth " + it))
                .orElse(ConditionEvaluationResult.enabled("Runs at depth " + Depth.BUILD));
    }
}
