package org.hito.workflow.validation;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;

/** The paths through a BPMN diagram, excluding its event sub-processes. */
record DiagramGraph(List<FlowNode> nodes) {

    static DiagramGraph of(BpmnModelInstance model) {
        return new DiagramGraph(model.getModelElementsByType(FlowNode.class).stream()
                .filter(it -> it.getParentElement() instanceof Process)
                .toList());
    }

    FlowNode start() {
        return nodes.stream().filter(StartEvent.class::isInstance).findFirst().orElseThrow();
    }

    /**
     * Returns all reachable nodes.
     *
     * @param closed the nodes at which a path stops
     * @param open the flows that may be taken
     */
    Set<FlowNode> reached(Collection<FlowNode> from, Predicate<FlowNode> closed, Predicate<SequenceFlow> open) {
        Set<FlowNode> seen = new HashSet<>();
        Deque<FlowNode> next = new ArrayDeque<>(from);
        while (!next.isEmpty()) {
            FlowNode node = next.pop();
            if (!closed.test(node) && seen.add(node)) {
                Stream.concat(
                                node.getOutgoing().stream().filter(open).map(SequenceFlow::getTarget),
                                nodes.stream()
                                        .filter(it -> it instanceof BoundaryEvent event
                                                && node.equals(event.getAttachedTo())))
                        .forEach(next::push);
            }
        }
        return seen;
    }

    Set<FlowNode> reached(FlowNode from, Predicate<FlowNode> closed) {
        return reached(List.of(from), closed, it -> true);
    }

    static String condition(SequenceFlow flow) {
        return flow.getConditionExpression() == null
                ? ""
                : flow.getConditionExpression().getTextContent().strip();
    }

    /** A non-interrupting event, such as a reminder, starts a branch beside the main flow. */
    static boolean startsSideBranch(FlowNode node) {
        return node instanceof BoundaryEvent event && !event.cancelActivity();
    }
}
