package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;

/**
 * Decides which outgoing flows a process instance would take at an element of the model that it is migrated to. Choices that
 * the instance has made are kept, and new conditions are evaluated.
 */
final class FlowChooser {

    private final Collection<SequenceFlow> taken;
    private final MigrationReplay.Facts facts;

    /** @param taken the flows that the instance took, in the model that it has followed */
    FlowChooser(Collection<SequenceFlow> taken, MigrationReplay.Facts facts) {
        this.taken = taken;
        this.facts = facts;
    }

    /**
     * Keeps only the latest choice of each exclusive gateway. The path of a return is over once the work was approved.
     *
     * @param order the ids of the elements, in the order in which the instance reached them
     */
    static List<SequenceFlow> latest(List<SequenceFlow> taken, List<String> order) {
        return taken.stream()
                .filter(it -> !(it.getSource() instanceof ExclusiveGateway) || isLatest(it, order))
                .toList();
    }

    private static boolean isLatest(SequenceFlow flow, List<String> order) {
        List<String> targets = flow.getSource().getOutgoing().stream()
                .map(it -> it.getTarget().getId())
                .toList();
        return order.stream()
                .skip(order.lastIndexOf(flow.getSource().getId()) + 1L)
                .filter(targets::contains)
                .findFirst()
                .map(flow.getTarget().getId()::equals)
                .orElse(true);
    }

    List<SequenceFlow> at(FlowNode node) {
        List<SequenceFlow> flows = FlowGraph.outgoing(node);
        if (!(node instanceof EventBasedGateway)
                && flows.stream().allMatch(it -> FlowGraph.condition(it).isEmpty())) {
            return flows;
        }
        List<SequenceFlow> before = taken.stream()
                .filter(it -> it.getSource().getId().equals(node.getId()))
                .toList();
        List<SequenceFlow> chosen = new ArrayList<>(counterparts(before, flows));
        List<SequenceFlow> settled = chosen.isEmpty()
                ? List.of()
                : counterparts(before.get(0).getSource().getOutgoing(), flows);
        String fallback = node.getAttributeValue("default");
        for (SequenceFlow flow : flows) {
            if (!settled.contains(flow) && !flow.getId().equals(fallback) && holds(flow)) {
                chosen.add(flow);
                if (node instanceof ExclusiveGateway) {
                    break;
                }
            }
        }
        if (!chosen.isEmpty()) {
            return chosen;
        }
        return flows.stream()
                .filter(it -> fallback == null || it.getId().equals(fallback))
                .toList();
    }

    /** In doubt a step counts as required. */
    private boolean holds(SequenceFlow flow) {
        String condition = FlowGraph.condition(flow);
        return condition.isEmpty() || facts.evaluate(condition).orElse(true);
    }

    private static List<SequenceFlow> counterparts(Collection<SequenceFlow> old, List<SequenceFlow> flows) {
        return old.stream()
                .flatMap(it -> FlowGraph.counterpart(it, flows).stream())
                .toList();
    }
}
