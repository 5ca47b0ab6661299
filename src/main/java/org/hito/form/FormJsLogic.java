package org.hito.form;

import camundajar.impl.scala.Product;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.camunda.feel.syntaxtree.Conjunction;
import org.camunda.feel.syntaxtree.Disjunction;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.In;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a hide condition as form-js does, which shows forms in Camunda Modeler. Its FEEL differs from the engine's only where an
 * answer is missing.
 *
 * @param engine the engine's value of a part of the condition; null if it has none
 */
record FormJsLogic(Function<Exp, @Nullable Object> engine) {

    /** form-js reads a condition as a test of null. So a null result hides the field, unless the whole test is negated. */
    boolean hides(Exp condition, String text) {
        Object result = value(condition);
        return result == null
                ? !(negated(condition) != null && text.stripLeading().startsWith("not"))
                : Boolean.TRUE.equals(result);
    }

    private @Nullable Object value(Exp part) {
        Exp negated = negated(part);
        if (negated != null) {
            return value(negated) instanceof Boolean holds ? !holds : null;
        }
        if (part instanceof Conjunction and) {
            return combine(value(and.x()), value(and.y()), false);
        }
        if (part instanceof Disjunction or) {
            return combine(value(or.x()), value(or.y()), true);
        }
        if (part instanceof In in) {
            boolean listIsMissing = in.test() instanceof UnaryTestExpression list
                    && list.exp() instanceof Ref
                    && engine.apply(list.exp()) == null;
            boolean cannotCompare = hasBound(in.test()) && engine.apply(in.x()) == null;
            return listIsMissing || cannotCompare ? null : Boolean.TRUE.equals(engine.apply(in));
        }
        return engine.apply(part);
    }

    /** Whether the test has a range or a comparison. A missing answer is neither inside nor outside it. */
    private static boolean hasBound(Object test) {
        return test instanceof Product part
                && (part.productPrefix().matches("ConstRange|Input(Less|Greater).*")
                        || IntStream.range(0, part.productArity()).anyMatch(it -> hasBound(part.productElement(it))));
    }

    /** @param decisive the value of one side that settles the result: false for "and", true for "or" */
    private static @Nullable Boolean combine(@Nullable Object first, @Nullable Object second, Boolean decisive) {
        if (decisive.equals(first) || decisive.equals(second)) {
            return decisive;
        }
        return first instanceof Boolean && second instanceof Boolean ? !decisive : null;
    }

    private static @Nullable Exp negated(Exp part) {
        return part instanceof FunctionInvocation call
                        && call.function().equals("not")
                        && call.params() instanceof PositionalFunctionParameters arguments
                        && arguments.params().size() == 1
                ? arguments.params().head()
                : null;
    }
}
