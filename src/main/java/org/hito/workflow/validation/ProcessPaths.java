package org.hito.workflow.validation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.workflow.validation.FlowIndex.Flow;
import org.hito.workflow.validation.FlowIndex.Node;

/** Finds paths through a process, and turns one into a notice that the diagram can highlight. */
final class ProcessPaths {

    private final String file;
    private final FlowIndex index;
    private final CustomVariables variables;
    private final Map<String, Optional<Object>> approving =
            new HashMap<>(Map.of(RequestModel.APPROVED, Optional.of(true), RequestModel.RETURNED, Optional.of(false)));

    ProcessPaths(String file, ProcessReviews reviews) {
        this.file = file;
        this.index = reviews.index();
        this.variables = reviews.variables();
        reviews.steps().stream()
                .flatMap(reviews::decisions)
                .forEach(it -> approving.put(it.name(), Optional.of(it.values().get(0))));
    }

    ModelFault notice(String key, Node passed, String step, List<String> nodes) {
        List<String> elements = new ArrayList<>(nodes);
        for (int i = 1; i < nodes.size(); i++) {
            String next = nodes.get(i);
            index.exits(index.node(nodes.get(i - 1))).stream()
                    .filter(it -> it.target().equals(next))
                    .findFirst()
                    .ifPresent(it -> elements.add(it.id()));
        }
        String names = nodes.stream()
                .map(index::node)
                .filter(it -> it.equals(passed) || it.isOutcome() || StandardSteps.waits(it.element()))
                .map(it -> ElementName.label(it.element()))
                .collect(Collectors.joining(" → "));
        return ModelFault.notice(file, step, key, ElementName.label(passed.element()), names)
                .along(elements);
    }

    /** The answers that a decision table or the conditions after the node read. */
    Set<String> reads(Node node) {
        return Stream.concat(
                        node.outgoing().stream().flatMap(it -> it.variables().stream()),
                        variables.ruleTasks().stream()
                                .filter(it -> it.id().equals(node.id()))
                                .flatMap(it -> it.inputs().keySet().stream()))
                .collect(Collectors.toSet());
    }

    /**
     * The nodes that can be reached with these answers, if otherwise the council approves and every reviewer chooses the first option.
     *
     * @param closed the nodes that are not entered
     */
    Set<String> reached(List<String> from, Map<String, Optional<Object>> given, Predicate<Node> closed) {
        Map<String, Optional<Object>> answers = new HashMap<>(approving);
        answers.putAll(given);
        Set<String> reached = new HashSet<>(from);
        Deque<String> pending = new ArrayDeque<>(from);
        while (!pending.isEmpty()) {
            Node node = index.node(pending.pop());
            List<String> inside = index.starts(node.id());
            (inside.isEmpty() ? chosen(index.exits(node), answers) : inside.stream())
                    .filter(it -> !closed.test(index.node(it)) && reached.add(it))
                    .forEach(pending::push);
        }
        return reached;
    }

    /** Whether the node reads nothing but the decisions of reviews and votes. */
    boolean readsOnlyDecisions(Node node) {
        return approving.keySet().containsAll(reads(node));
    }

    /** The names of the ends among the nodes. */
    Set<String> outcomes(Set<String> nodes) {
        return nodes.stream()
                .map(index::node)
                .filter(Node::isOutcome)
                .map(it -> ElementName.label(it.element()))
                .collect(Collectors.toSet());
    }

    /** The targets of the flows that can be taken with these answers. */
    static Stream<String> chosen(List<Flow> flows, Map<String, Optional<Object>> answers) {
        boolean met = flows.stream().anyMatch(it -> holds(it, answers).orElse(false));
        return flows.stream()
                .filter(it -> it.isDefault() ? !met : holds(it, answers).orElse(true))
                .map(Flow::target);
    }

    /** Empty if the flow has no condition, or one that depends on other answers. */
    private static Optional<Boolean> holds(Flow flow, Map<String, Optional<Object>> answers) {
        return flow.condition().isEmpty() || !answers.keySet().containsAll(flow.variables())
                ? Optional.empty()
                : Conditions.evaluate(flow.condition(), answers);
    }

    /** The shortest path to one of the goals that passes no closed node, with both of its ends. */
    Optional<List<String>> path(String from, Set<String> goals, Predicate<Node> closed) {
        Set<String> seen = new HashSet<>(Set.of(from));
        Deque<List<String>> paths = new ArrayDeque<>(List.of(List.of(from)));
        while (!paths.isEmpty()) {
            List<String> path = paths.poll();
            String last = path.getLast();
            if (goals.contains(last)) {
                return Optional.of(path);
            }
            index.next(last).stream()
                    .filter(it -> seen.add(it) && !closed.test(index.node(it)))
                    .forEach(it -> paths.add(
                            Stream.concat(path.stream(), Stream.of(it)).toList()));
        }
        return Optional.empty();
    }
}
