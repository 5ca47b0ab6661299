package org.hito.workflow.migration;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/**
 * A BPMN model as a graph, used in migrations to find its loops and the order of its elements. Embedded subprocesses are
 * flattened.
 */
final class FlowGraph {

    private final BpmnModelInstance model;

    /** The flows that return to an earlier element. */
    private final Set<SequenceFlow> loops = new HashSet<>();

    private final Map<FlowNode, Set<FlowNode>> following = new HashMap<>();

    FlowGraph(BpmnModelInstance model) {
        this.model = model;
        findLoops(start(), new HashSet<>(), new HashSet<>());
    }

    /** The user tasks of an earlier model that have the same form here under a new id, by their earlier id. */
    Map<String, FlowNode> renamedSince(FlowGraph earlier) {
        Map<String, List<UserTask>> added = tasksMissingIn(earlier);
        Map<String, FlowNode> renamed = new HashMap<>();
        earlier.tasksMissingIn(this).forEach((form, old) -> {
            List<UserTask> now = added.getOrDefault(form, List.of());
            if (old.size() == 1 && now.size() == 1) {
                renamed.put(old.get(0).getId(), now.get(0));
            }
        });
        return renamed;
    }

    private Map<String, List<UserTask>> tasksMissingIn(FlowGraph other) {
        return tasks().stream()
                .filter(it ->
                        it.getCamundaFormRef() != null && other.find(it.getId()).isEmpty())
                .collect(Collectors.groupingBy(UserTask::getCamundaFormRef));
    }

    List<UserTask> tasksWith(String form) {
        return tasks().stream()
                .filter(it -> form.equals(it.getCamundaFormRef()))
                .toList();
    }

    private Collection<UserTask> tasks() {
        return model.getModelElementsByType(UserTask.class);
    }

    Set<SequenceFlow> loops() {
        return loops;
    }

    Optional<FlowNode> find(String id) {
        return model.getModelElementById(id) instanceof FlowNode node ? Optional.of(node) : Optional.empty();
    }

    List<FlowNode> nodes(Collection<String> ids) {
        return ids.stream().flatMap(it -> find(it).stream()).toList();
    }

    List<SequenceFlow> flows(Collection<String> ids) {
        return ids.stream().<SequenceFlow>map(model::getModelElementById).toList();
    }

    FlowNode start() {
        return startOf(model.getModelElementsByType(Process.class).stream()
                .filter(Process::isExecutable)
                .findFirst()
                .orElseThrow());
    }

    private static FlowNode startOf(BaseElement scope) {
        return scope.getChildElementsByType(StartEvent.class).iterator().next();
    }

    static List<SequenceFlow> outgoing(FlowNode node) {
        if (node instanceof EndEvent && node.getParentElement() instanceof SubProcess parent) {
            return List.copyOf(parent.getOutgoing());
        }
        return List.copyOf((node instanceof SubProcess ? startOf(node) : node).getOutgoing());
    }

    static List<BoundaryEvent> boundaryEvents(FlowNode node) {
        return node.getParentElement().getChildElementsByType(BoundaryEvent.class).stream()
                .filter(it -> node.equals(it.getAttachedTo()))
                .toList();
    }

    static String condition(SequenceFlow flow) {
        return flow.getConditionExpression() == null
                ? ""
                : flow.getConditionExpression().getTextContent().strip();
    }

    /** The candidate that corresponds to a flow of another version: it has the same id, or else the same target or condition. */
    static Optional<SequenceFlow> counterpart(SequenceFlow flow, Collection<SequenceFlow> candidates) {
        return Stream.<Function<SequenceFlow, String>>of(
                        SequenceFlow::getId, it -> it.getTarget().getId(), FlowGraph::condition)
                .map(key -> candidates.stream()
                        .filter(it -> key.apply(it).equals(key.apply(flow)))
                        .toList())
                .filter(matches -> matches.size() == 1)
                .map(matches -> matches.get(0))
                .findFirst();
    }

    /** These elements and all that follow them without a loop. */
    Set<FlowNode> from(Collection<FlowNode> nodes) {
        return reach(nodes, flow -> !loops.contains(flow));
    }

    boolean precedes(FlowNode first, FlowNode second) {
        return !first.equals(second) && leadsTo(first, second);
    }

    /** Also true for the element itself. */
    boolean leadsTo(FlowNode first, FlowNode second) {
        return following.computeIfAbsent(first, it -> from(List.of(it))).contains(second);
    }

    /** These elements and all that a token can reach from them before anybody completes a task. */
    static Set<FlowNode> withoutWaiting(Collection<FlowNode> nodes) {
        return reach(nodes, flow -> !(flow.getSource() instanceof UserTask));
    }

    private static Set<FlowNode> reach(Collection<FlowNode> nodes, Predicate<SequenceFlow> open) {
        Set<FlowNode> reached = new HashSet<>();
        Deque<FlowNode> next = new ArrayDeque<>(nodes);
        while (!next.isEmpty()) {
            FlowNode node = next.pop();
            if (reached.add(node)) {
                outgoing(node).stream().filter(open).forEach(it -> next.push(it.getTarget()));
            }
        }
        return reached;
    }

    private void findLoops(FlowNode node, Set<FlowNode> path, Set<FlowNode> seen) {
        if (!seen.add(node)) {
            return;
        }
        path.add(node);
        for (SequenceFlow flow : outgoing(node)) {
            if (path.contains(flow.getTarget())) {
                loops.add(flow);
            }
            findLoops(flow.getTarget(), path, seen);
        }
        boundaryEvents(node).forEach(it -> findLoops(it, path, seen));
        path.remove(node);
    }
}
