package org.hito.workflow.validation;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.hito.workflow.validation.FlowIndex.Flow;
import org.hito.workflow.validation.FlowIndex.Node;

/**
 * Determines which variables each BPMN element reads and sets, and which values to try, when a model is validated by
 * simulation.
 */
final class SimulatedVariables {

    private static final String REWORK = "REWORK";
    private static final BigDecimal SMALL_STEP = new BigDecimal("0.001");
    private static final Set<String> LOOP_VARIABLES =
            Set.of("loopCounter", "nrOfInstances", "nrOfActiveInstances", "nrOfCompletedInstances");

    private final FlowIndex index;
    private final Map<String, Set<String>> reads = new HashMap<>();
    private final Map<String, Map<String, List<Optional<Object>>>> sets = new HashMap<>();
    private final Map<List<String>, Boolean> needed = new HashMap<>();

    SimulatedVariables(FlowIndex index, CustomVariables own) {
        this.index = index;
        for (Node node : index.nodes()) {
            Set<String> read = readInExpressions(node.element());
            read.addAll(own.readBy(node.id()));
            reads.put(node.id(), read);
            node.outgoing().forEach(it -> reads.put(it.id(), Expressions.variablesIn(it.condition())));
        }
        // Hito offers a correction only in a model that draws one.
        boolean corrects = index.nodes().stream()
                .flatMap(it -> it.outgoing().stream())
                .anyMatch(it -> it.condition().contains(REWORK));
        for (Node node : index.nodes()) {
            Map<String, List<Optional<Object>>> set = setByHito(node.element());
            set.replaceAll((_, values) -> values.stream()
                    .filter(it -> corrects || !it.equals(Optional.of(REWORK)))
                    .toList());
            own.setBy(node.id()).forEach(it -> set.put(it.name(), samples(it)));
            sets.put(node.id(), set);
        }
    }

    /** @param element the id of a node or a flow */
    Set<String> readBy(String element) {
        return reads.getOrDefault(element, Set.of());
    }

    /** Every combination of the values that the element can set and that can make a difference. */
    Stream<Map<String, Optional<Object>>> results(String element) {
        Map<String, List<Optional<Object>>> values = new TreeMap<>(setBy(element));
        Set<String> standard = StepResults.ALL.of(index.node(element).element()).keySet();
        values.keySet().removeIf(it -> !standard.contains(it) && !isNeededAfter(index.node(element), it));
        return combinations(values);
    }

    /** The part of a result that Hito sets. */
    Marking.Result standardResult(String element, Map<String, Optional<Object>> result) {
        Map<String, Optional<Object>> standard = new TreeMap<>(result);
        standard.keySet()
                .retainAll(StepResults.ALL.of(index.node(element).element()).keySet());
        return new Marking.Result(element, standard);
    }

    static Stream<Map<String, Optional<Object>>> atStartOf(String process) {
        return combinations(present(StepResults.ALL.atStartOf(process)));
    }

    /** Whether something may read the variable's current value while a token is at the element, or later. */
    boolean isNeeded(String element, String name) {
        return needed.computeIfAbsent(
                List.of(element, name),
                key -> readBy(element).contains(name) || isNeededAfter(index.node(element), name));
    }

    private boolean isNeededAfter(Node node, String name) {
        return isReadOnLeaving(node, name)
                || index.after(node.id(), it -> replaces(it, name)).stream()
                        .map(index::node)
                        .anyMatch(it ->
                                readBy(it.id()).contains(name) || !replaces(it, name) && isReadOnLeaving(it, name));
    }

    /** A step with a boundary event can be left before it has set anything. */
    private boolean replaces(Node node, String name) {
        return setBy(node.id()).containsKey(name)
                && index.triggers(node.id()).stream().allMatch(it -> it.host().equals(FlowIndex.PROCESS));
    }

    private boolean isReadOnLeaving(Node node, String name) {
        return index.exits(node).stream().anyMatch(it -> readBy(it.id()).contains(name));
    }

    private Map<String, List<Optional<Object>>> setBy(String element) {
        return sets.getOrDefault(element, Map.of());
    }

    /** A number, date or text is tried at and beside each constant that it is compared with. */
    private List<Optional<Object>> samples(CustomVariables.Variable variable) {
        List<String> conditions = index.nodes().stream()
                .flatMap(it -> it.outgoing().stream())
                .filter(it -> readBy(it.id()).contains(variable.name()))
                .map(Flow::condition)
                .toList();
        return samples(variable, conditions);
    }

    /** Every combination of the answers that can make a difference to a condition. */
    static Stream<Map<String, Optional<Object>>> samples(List<CustomVariables.Variable> answers, String condition) {
        return combinations(answers.stream()
                .collect(Collectors.toMap(CustomVariables.Variable::name, it -> samples(it, List.of(condition)))));
    }

    private static List<Optional<Object>> samples(CustomVariables.Variable variable, List<String> conditions) {
        Stream<String> constants = conditions.stream().flatMap(Expressions::constantsIn);
        Stream<?> values = !variable.values().isEmpty()
                ? variable.values().stream()
                : variable.kind() == CustomVariables.Kind.NUMBER ? numbersAround(constants) : textsAround(constants);
        return Stream.concat(
                        values.map(Optional::<Object>of),
                        Stream.of(Optional.empty()).filter(it -> variable.nullable()))
                .distinct()
                .limit(conditions.isEmpty() ? 1 : Long.MAX_VALUE)
                .toList();
    }

    private static Stream<Object> numbersAround(Stream<String> constants) {
        List<String> numbers = constants.filter(it -> it.matches("-?[\\d.]+")).toList();
        return (numbers.isEmpty() ? List.of("1") : numbers)
                .stream()
                        .map(BigDecimal::new)
                        .flatMap(it -> Stream.of(it.subtract(SMALL_STEP), it, it.add(SMALL_STEP)))
                        .map(CustomVariables::number);
    }

    /** The sign "!" sorts before every date and word, and "~" after them. */
    private static Stream<String> textsAround(Stream<String> constants) {
        return Stream.concat(Stream.of("!", "~"), constants.flatMap(it -> Stream.of(it, it + "~")));
    }

    private static Map<String, List<Optional<Object>>> setByHito(FlowNode node) {
        Map<String, List<Optional<Object>>> results = present(StepResults.ALL.of(node));
        if (!(node instanceof CallActivity) || RequestModel.isVote(node)) {
            return results;
        }
        Map<String, List<Optional<Object>>> mapped = new TreeMap<>();
        StandardSteps.extensions(node).forEach(it -> {
            if (it instanceof CamundaOut out && out.getCamundaTarget() != null) {
                mapped.put(
                        out.getCamundaTarget(),
                        results.getOrDefault(String.valueOf(out.getCamundaSource()), List.of(Optional.empty())));
            }
        });
        return mapped;
    }

    private static Set<String> readInExpressions(FlowNode node) {
        StringBuilder texts = new StringBuilder();
        if (node instanceof UserTask task) {
            texts.append(task.getName()).append(task.getCamundaFormRef()).append(task.getTextContent());
        }
        StandardSteps.extensions(node).forEach(it -> {
            if (it instanceof CamundaIn in) {
                texts.append(in.getCamundaBusinessKey()).append(in.getCamundaSourceExpression());
            }
        });
        Set<String> names = new TreeSet<>(Expressions.variablesIn(texts.toString()));
        if (node instanceof Activity activity
                && activity.getLoopCharacteristics() instanceof MultiInstanceLoopCharacteristics loop) {
            String collection = Objects.toString(loop.getCamundaCollection(), "");
            names.addAll(Expressions.variablesIn(collection.contains("{") ? collection : "${" + collection + "}"));
            names.removeIf(it -> LOOP_VARIABLES.contains(it) || it.equals(loop.getCamundaElementVariable()));
        }
        return names;
    }

    private static Map<String, List<Optional<Object>>> present(Map<String, List<Object>> variables) {
        Map<String, List<Optional<Object>>> values = new TreeMap<>();
        variables.forEach(
                (name, all) -> values.put(name, all.stream().map(Optional::of).toList()));
        return values;
    }

    private static Stream<Map<String, Optional<Object>>> combinations(Map<String, List<Optional<Object>>> values) {
        List<Map<String, Optional<Object>>> all = List.of(Map.of());
        for (var variable : values.entrySet()) {
            List<Map<String, Optional<Object>>> longer = new ArrayList<>();
            for (int i = 0; i < all.size() && longer.size() < ProcessSimulation.MAX_STATES; i++) {
                for (Optional<Object> value : variable.getValue()) {
                    Map<String, Optional<Object>> combination = new HashMap<>(all.get(i));
                    combination.put(variable.getKey(), value);
                    longer.add(combination);
                }
            }
            all = longer;
        }
        return all.stream();
    }
}
