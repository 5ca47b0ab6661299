package org.hito.workflow.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/** Sorts the nodes of a process topologically, ignoring flows that loop back. Subprocesses follow the main flow. */
public final class FlowOrder {

    private final Collection<SequenceFlow> flows;
    private final Collection<BoundaryEvent> boundaryEvents;
    private final Set<FlowNode> visited = new HashSet<>();

    private FlowOrder(BpmnModelInstance model) {
        this.flows = model.getModelElementsByType(SequenceFlow.class);
        this.boundaryEvents = model.getModelElementsByType(BoundaryEvent.class);
    }

    public static List<FlowNode> of(BpmnModelInstance model) {
        List<FlowNode> roots = new ArrayList<>(model.getModelElementsByType(FlowNode.class));
        roots.sort(Comparator.<FlowNode, Boolean>comparing(it -> !(it instanceof StartEvent))
                .thenComparing(it -> it.getParentElement() instanceof SubProcess));
        FlowOrder order = new FlowOrder(model);
        List<FlowNode> sorted = new ArrayList<>();
        for (FlowNode root : roots) {
            Deque<FlowNode> reached = new ArrayDeque<>();
            order.visit(root, reached);
            sorted.addAll(reached);
        }
        return sorted;
    }

    private void visit(FlowNode node, Deque<FlowNode> reached) {
        if (visited.add(node)) {
            List<FlowNode> next = successors(node);
            Collections.reverse(next);
            next.forEach(it -> visit(it, reached));
            reached.addFirst(node);
        }
    }

    /** An end event comes first, so that it stays next to the step that leads to it. */
    private List<FlowNode> successors(FlowNode node) {
        List<FlowNode> next = new ArrayList<>();
        flows.stream().filter(it -> node.equals(it.getSource())).forEach(it -> next.add(it.getTarget()));
        boundaryEvents.stream().filter(it -> node.equals(it.getAttachedTo())).forEach(next::add);
        next.sort(Comparator.comparing(it -> !(it instanceof EndEvent)));
        return next;
    }
}
