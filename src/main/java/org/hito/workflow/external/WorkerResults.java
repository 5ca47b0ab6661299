package org.hito.workflow.external;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.hito.workflow.validation.CustomVariables;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The variables that an external task worker has returned, after the task's output mapping. Only the results that the
 * BPMN model declares reach the engine.
 *
 * @param ignored the names of the other variables
 */
record WorkerResults(Map<String, @Nullable Object> values, List<String> ignored) {

    /** Joins a request's variables and local variables, and rejects what no task accepts. */
    static Map<String, TypedVariable> sent(
            @Nullable Map<String, TypedVariable> variables, @Nullable Map<String, TypedVariable> localVariables) {
        Map<String, TypedVariable> sent = new TreeMap<>();
        Stream.of(variables, localVariables).filter(Objects::nonNull).forEach(sent::putAll);
        sent.values().removeIf(Objects::isNull);
        if (sent.size() > WorkerLimits.MAX_VARIABLES) {
            throw new BadInput("problem.worker.variables", WorkerLimits.MAX_VARIABLES);
        }
        sent.forEach((name, variable) -> {
            WorkerLimits.name("variables", name);
            if (variable.holdsJavaObject()) {
                throw new BadInput("problem.worker.java-object", name);
            }
        });
        return sent;
    }

    /** @param completed whether the results on which the model decides are required */
    static WorkerResults of(
            Map<String, TypedVariable> sent, CustomVariables own, String element, boolean completed, ZoneId zone) {
        Map<String, @Nullable Object> values = new TreeMap<>();
        List<String> ignored = new ArrayList<>(sent.keySet());
        for (CustomVariables.Variable result : own.setBy(element)) {
            String source = own.externalStep(element).source(result.name());
            TypedVariable variable = sent.get(source);
            ignored.remove(source);
            if (variable != null || completed) {
                Object value = variable == null ? null : variable.read(source, zone);
                Optional<Kind> expected = own.expectedKind(result.name());
                if (expected.isPresent() && (variable == null || !fits(expected.get(), variable, value))) {
                    throw new BadInput("problem.worker.result", source, typeOf(expected.get()));
                }
                values.put(result.name(), value);
            }
        }
        return new WorkerResults(values, ignored);
    }

    /** The results as texts, because the history shows the team no field without a label. */
    List<String> lines() {
        return values.entrySet().stream()
                .map(it -> it.getKey() + " = " + it.getValue())
                .toList();
    }

    private static boolean fits(Kind kind, TypedVariable variable, @Nullable Object value) {
        return switch (kind) {
            case BOOLEAN -> value instanceof Boolean;
            case NUMBER -> value == null || value instanceof Number;
            case DATE -> value == null || "Date".equalsIgnoreCase(variable.type());
            case CHOICE, TEXT -> value == null || value instanceof String;
        };
    }

    private static String typeOf(Kind kind) {
        return switch (kind) {
            case BOOLEAN -> "Boolean";
            case NUMBER -> "Long/Double";
            case DATE -> "Date";
            case CHOICE, TEXT -> "String";
        };
    }
}
