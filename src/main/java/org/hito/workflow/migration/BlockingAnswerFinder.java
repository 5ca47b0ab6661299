package org.hito.workflow.migration;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;

/**
 * Finds, during a migration, the earlier form answers for which a gateway of the new model would have sent the process
 * instance back instead of letting it reach its current step.
 */
final class BlockingAnswerFinder {

    private final FlowGraph source;
    private final FlowGraph target;
    private final MigrationReplay path;
    private final Set<FlowNode> ahead;

    /** @param ahead the instance's positions in the new model, and all that follows them */
    BlockingAnswerFinder(FlowGraph source, FlowGraph target, MigrationReplay path, Set<FlowNode> ahead) {
        this.source = source;
        this.target = target;
        this.path = path;
        this.ahead = ahead;
    }

    /** The ids of the tasks that gave such an answer, of their gateways, and of the way back from those. */
    Set<String> unsettled() {
        return path.reached().stream()
                .filter(it -> it instanceof ExclusiveGateway
                        && source.find(it.getId()).isEmpty())
                .filter(this::turnsBack)
                .flatMap(this::unsettledBy)
                .map(FlowNode::getId)
                .collect(Collectors.toSet());
    }

    private boolean turnsBack(FlowNode gateway) {
        return FlowGraph.outgoing(gateway).stream().anyMatch(this::leadsOn)
                && path.chosenAt(gateway).stream().noneMatch(this::leadsOn);
    }

    private boolean leadsOn(SequenceFlow flow) {
        return !target.loops().contains(flow) && leadsOn(flow.getTarget());
    }

    private boolean leadsOn(FlowNode node) {
        return ahead.stream().anyMatch(it -> target.leadsTo(node, it));
    }

    private Stream<FlowNode> unsettledBy(FlowNode gateway) {
        List<FlowNode> tasks = path.repeatableTasksReadBy(gateway).stream()
                .filter(it -> target.precedes(it, gateway))
                .toList();
        Stream<FlowNode> wayBack =
                target.from(List.of(gateway)).stream().filter(it -> it.equals(gateway) || !leadsOn(it));
        return tasks.isEmpty() ? Stream.empty() : Stream.concat(tasks.stream(), wayBack);
    }
}
