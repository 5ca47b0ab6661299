package org.hito.workflow.validation;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/**
 * An index of the nodes, flows, subprocesses and events of a BPMN process, for model validation. Like Camunda, it links
 * nodes by each flow's source and target, in document order.
 */
final class FlowIndex {

    /** The scope of the elements that are in no subprocess. */
    static final String PROCESS = "";

    /** @param condition as the engine evaluates it */
    record Flow(String id, String source, String target, String drawnCondition, String condition, boolean isDefault) {

        Set<String> variables() {
            return Expressions.variablesIn(condition);
        }
    }

    /** @param scope the subprocess around it, or {@link #PROCESS} */
    record Node(String id, String scope, FlowNode element, List<Flow> outgoing, long incoming) {

        /** Whether it is an end event of the whole process. */
        boolean isOutcome() {
            return element instanceof EndEvent && scope.equals(PROCESS);
        }
    }

    /** An event that can occur while a token is on or inside {@code host}. */
    record Trigger(String event, String host, boolean interrupting) {}

    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<String, List<Trigger>> triggers;

    FlowIndex(BpmnModelInstance model) {
        List<Flow> flows = model.getModelElementsByType(SequenceFlow.class).stream()
                .map(it -> new Flow(
                        it.getId(),
                        it.getSource().getId(),
                        it.getTarget().getId(),
                        DiagramGraph.condition(it),
                        MemberCondition.rewrite(DiagramGraph.condition(it)),
                        it.getId().equals(it.getSource().getAttributeValue("default"))))
                .toList();
        for (FlowNode node : model.getModelElementsByType(FlowNode.class)) {
            String id = node.getId();
            nodes.put(
                    id,
                    new Node(
                            id,
                            scope(node),
                            node,
                            flows.stream().filter(it -> it.source().equals(id)).toList(),
                            flows.stream().filter(it -> it.target().equals(id)).count()));
        }
        List<Trigger> all = nodes.values().stream().flatMap(FlowIndex::trigger).toList();
        triggers = nodes.keySet().stream()
                .collect(Collectors.toMap(
                        id -> id,
                        id -> all.stream()
                                .filter(it -> isWithin(id, it.host())
                                        && !(node(it.event()).element() instanceof StartEvent
                                                && isWithin(id, node(it.event()).scope())))
                                .toList()));
    }

    private static String scope(FlowNode node) {
        return node.getParentElement() instanceof SubProcess parent ? parent.getId() : PROCESS;
    }

    private static Stream<Trigger> trigger(Node node) {
        if (node.element() instanceof BoundaryEvent event) {
            return Stream.of(new Trigger(node.id(), event.getAttachedTo().getId(), event.cancelActivity()));
        }
        if (node.element() instanceof StartEvent event
                && event.getParentElement() instanceof SubProcess parent
                && parent.triggeredByEvent()) {
            return Stream.of(new Trigger(node.id(), scope(parent), event.isInterrupting()));
        }
        return Stream.empty();
    }

    Collection<Node> nodes() {
        return nodes.values();
    }

    boolean contains(String id) {
        return nodes.containsKey(id);
    }

    Node node(String id) {
        return Objects.requireNonNull(nodes.get(id), id);
    }

    /** See {@link StandardSteps#behaviour}. Empty if the id names no element. */
    String behaviour(String id) {
        return contains(id) ? StandardSteps.behaviour(node(id).element()) : "";
    }

    List<String> starts(String scope) {
        return nodes.values().stream()
                .filter(it -> it.element() instanceof StartEvent && it.scope().equals(scope))
                .map(Node::id)
                .toList();
    }

    /** The events that can occur while a token waits at the element. */
    List<Trigger> triggers(String id) {
        return triggers.getOrDefault(id, List.of());
    }

    boolean isWithin(String id, String scope) {
        return id.equals(scope) || !id.equals(PROCESS) && isWithin(node(id).scope(), scope);
    }

    /** Where a token can get from the element, whatever the conditions say. Includes the elements at which it stops. */
    Set<String> after(String id, Predicate<Node> stop) {
        Set<String> seen = new HashSet<>();
        Deque<Node> pending = new ArrayDeque<>(List.of(node(id)));
        while (!pending.isEmpty()) {
            successors(pending.pop())
                    .filter(seen::add)
                    .map(this::node)
                    .filter(stop.negate())
                    .forEach(pending::push);
        }
        return seen;
    }

    /** Like {@link #after}, without the branches that non-interrupting events start. */
    Set<String> mainFlowAfter(String id) {
        return after(id, it -> DiagramGraph.startsSideBranch(it.element()));
    }

    /** What a token can reach from the start along the open flows, without completing one of the steps. */
    Set<String> reachedWithout(Predicate<Node> steps, Predicate<Flow> open) {
        Set<String> reached = new HashSet<>(starts(PROCESS));
        int known;
        do {
            known = reached.size();
            List<Node> nodes = reached.stream().map(this::node).toList();
            nodes.forEach(node ->
                    triggers(node.id()).stream().filter(Trigger::interrupting).forEach(it -> reached.add(it.event())));
            nodes.stream()
                    .filter(it -> it.element() instanceof SubProcess)
                    .forEach(it -> reached.addAll(starts(it.id())));
            nodes.stream()
                    .filter(steps.negate().and(it -> !(it.element() instanceof SubProcess)))
                    .flatMap(it -> exits(it).stream())
                    .filter(open)
                    .distinct()
                    .collect(Collectors.groupingBy(it -> node(it.target()), Collectors.counting()))
                    .forEach((target, arrivals) -> {
                        if (!(target.element() instanceof ParallelGateway) || arrivals == target.incoming()) {
                            reached.add(target.id());
                        }
                    });
        } while (reached.size() > known);
        return reached;
    }

    /** The tasks on the branch that a non-interrupting event starts. Empty for any other element. */
    List<Node> sideTasks(Node event) {
        if (trigger(event).allMatch(Trigger::interrupting)) {
            return List.of();
        }
        Set<String> branch = after(event.id(), it -> trigger(it).findAny().isPresent());
        return nodes.values().stream()
                .filter(it -> branch.contains(it.id()) && isWithin(it.id(), event.scope()))
                .filter(it -> it.element() instanceof Activity && StandardSteps.waits(it.element()))
                .toList();
    }

    /** The nodes that can follow in the main flow, which leaves out side branches and event subprocesses. */
    List<String> next(String id) {
        return successors(node(id))
                .filter(it -> trigger(node(it))
                        .allMatch(event -> event.interrupting() && node(it).element() instanceof BoundaryEvent))
                .toList();
    }

    Stream<String> successors(Node node) {
        Stream<String> next = node.element() instanceof SubProcess
                ? starts(node.id()).stream()
                : exits(node).stream().map(Flow::target);
        return Stream.concat(next, triggers(node.id()).stream().map(Trigger::event));
    }

    /** The flows that a token may take next: those of its subprocess if the element has none. */
    List<Flow> exits(Node node) {
        return node.outgoing().isEmpty() && !node.scope().equals(PROCESS) ? exits(node(node.scope())) : node.outgoing();
    }
}
