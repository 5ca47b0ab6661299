package org.hito.workflow.validation;

import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.impl.juel.ExpressionFactoryImpl;
import org.camunda.bpm.impl.juel.SimpleContext;
import org.camunda.bpm.impl.juel.jakarta.el.ELException;
import org.camunda.bpm.impl.juel.jakarta.el.ExpressionFactory;

/**
 * Evaluates BPMN conditions outside the engine, with Camunda's expression language (JUEL). They must have passed the
 * {@link BpmnAllowList}.
 */
final class Conditions {

    private static final ExpressionFactory JUEL = new ExpressionFactoryImpl();

    private Conditions() {}

    /** Empty where the engine would fail, because the types do not match or the result is not a boolean. */
    static Optional<Boolean> evaluate(String condition, Map<String, Optional<Object>> variables) {
        SimpleContext context = new SimpleContext();
        variables.forEach((name, value) ->
                context.setVariable(name, JUEL.createValueExpression(value.orElse(null), Object.class)));
        try {
            Object result =
                    JUEL.createValueExpression(context, condition, Object.class).getValue(context);
            return result instanceof Boolean holds ? Optional.of(holds) : Optional.empty();
        } catch (ELException | ClassCastException mismatch) {
            return Optional.empty();
        }
    }
}
