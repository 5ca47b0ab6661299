package org.hito.workflow.validation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One state of a simulated process instance.
 *
 * @param tokens the sorted ids of the elements that have a token
 * @param variables an empty value represents null, such as an optional answer that was not given
 * @param last the last standard step and its result
 * @param branch the non-interrupting event whose side branch this is; empty for the main flow
 */
record Marking(List<String> tokens, Map<String, Optional<Object>> variables, Result last, String branch) {

    /** A step with the variables that it has set. */
    record Result(String step, Map<String, Optional<Object>> values) {
        static final Result NONE = new Result("", Map.of());

        Optional<Object> value(String variable) {
            return values.getOrDefault(variable, Optional.empty());
        }

        boolean isNotApproved() {
            return value("resolution")
                    .filter(it -> it.equals("RETURNED") || it.equals("REJECTED"))
                    .isPresent();
        }

        /** The values that conditions choose by, in parentheses; empty if there are none. */
        String describeValues() {
            String text = values.entrySet().stream()
                    .filter(it -> !it.getValue().equals(Optional.of(StepResults.ANY_ID)))
                    .map(it -> it.getKey() + " = " + it.getValue().orElse(null))
                    .collect(Collectors.joining(", "));
            return text.isEmpty() ? "" : " (" + text + ")";
        }
    }

    /** @param imported whether the instance starts in the middle of its process */
    static Marking at(String element, Map<String, Optional<Object>> variables, boolean imported) {
        return new Marking(List.of(element), variables, new Result(imported ? element : "", variables), "");
    }

    Marking sideBranch(String event) {
        return new Marking(List.of(event), variables, Result.NONE, event);
    }

    Marking plus(Collection<String> elements) {
        return new Marking(
                Stream.concat(tokens.stream(), elements.stream()).sorted().toList(), variables, last, branch);
    }

    Marking minus(String element) {
        List<String> rest = new ArrayList<>(tokens);
        rest.remove(element);
        return new Marking(rest, variables, last, branch);
    }

    Marking minusAll(Predicate<String> elements) {
        return new Marking(tokens.stream().filter(elements.negate()).toList(), variables, last, branch);
    }

    Marking set(Map<String, Optional<Object>> values) {
        Map<String, Optional<Object>> all = new HashMap<>(variables);
        all.putAll(values);
        return new Marking(tokens, all, last, branch);
    }

    Marking retaining(Predicate<String> names) {
        Map<String, Optional<Object>> retained = new HashMap<>(variables);
        retained.keySet().removeIf(names.negate());
        return new Marking(tokens, retained, last, branch);
    }

    Marking after(Result result) {
        return new Marking(tokens, variables, result, branch);
    }
}
