package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/** Decides at which elements of the new BPMN model a migrated process instance continues. */
final class TokenMoves {

    private final FlowGraph source;
    private final FlowGraph target;
    private final Map<String, FlowNode> renamed;
    private final List<String> visited;
    private final List<FlowNode> tokens;
    private final List<FlowNode> kept;
    private final List<FlowNode> restarts = new ArrayList<>();

    /**
     * @param visited the ids of the elements that the instance has entered, in order
     * @param current the ids of the elements that have a token
     * @param mapped the ids of the elements that can keep their tokens
     */
    TokenMoves(FlowGraph source, FlowGraph target, List<String> visited, List<String> current, Set<String> mapped) {
        this.source = source;
        this.target = target;
        this.renamed = target.renamedSince(source);
        this.visited = visited;
        this.tokens = source.nodes(current);
        this.kept = target.nodes(current.stream().filter(mapped::contains).toList());
        source
                .nodes(current.stream()
                        .filter(it -> !mapped.contains(it))
                        .sorted()
                        .toList())
                .stream()
                .sorted(Comparator.comparing(TokenMoves::isJoin))
                .flatMap(it -> renamed(it).or(() -> replacement(it, new HashSet<>())).stream())
                .sorted(Comparator.comparing(it -> visited.contains(it.getId())))
                .forEachOrdered(this::restart);
    }

    /** The elements that start in place of removed ones. */
    List<FlowNode> restarts() {
        return restarts;
    }

    List<FlowNode> positions() {
        return Stream.concat(kept.stream(), restarts.stream()).toList();
    }

    /** An open step that ran in parallel with another one and now comes after it. Everything after it would run twice. */
    Optional<FlowNode> noLongerParallel() {
        return kept.stream()
                .filter(later -> !isJoin(later))
                .filter(later -> kept.stream()
                        .anyMatch(first -> target.precedes(first, later) && !source.precedes(old(first), old(later))))
                .findFirst();
    }

    private Optional<FlowNode> renamed(FlowNode old) {
        return Optional.ofNullable(renamed.get(old.getId()));
    }

    private FlowNode old(FlowNode node) {
        return source.find(node.getId()).orElseThrow();
    }

    static boolean isJoin(FlowNode node) {
        return (node instanceof ParallelGateway || node instanceof InclusiveGateway)
                && node.getIncoming().size() > 1;
    }

    /** A path gets no second token. */
    private void restart(FlowNode node) {
        if (positions().stream()
                .noneMatch(it ->
                        it.equals(node) || target.precedes(it, node) || (!isJoin(it) && target.precedes(node, it)))) {
            restarts.add(node);
        }
    }

    /** Work continues after the last element that both models have, so nothing that replaces a removed step is skipped. */
    private Optional<FlowNode> replacement(FlowNode removed, Set<FlowNode> seen) {
        if (!seen.add(removed)) {
            return Optional.empty();
        }
        if (removed.equals(source.start())) {
            return Optional.of(FlowGraph.outgoing(target.start()).get(0).getTarget());
        }
        if (removed instanceof StartEvent && removed.getParentElement() instanceof SubProcess parent) {
            return replacement(parent, seen);
        }
        if (isJoin(removed)) {
            return afterFinishedBranches(removed, seen);
        }
        // The latest arrival may belong to a loop that is removed as a whole.
        List<SequenceFlow> arrivals = removed.getIncoming().stream()
                .sorted(Comparator.comparing(
                        it -> -visited.lastIndexOf(it.getSource().getId())))
                .toList();
        for (SequenceFlow flow : arrivals) {
            Optional<FlowNode> next = replacement(flow, seen);
            if (next.isPresent() || !source.loops().contains(flow)) {
                return next;
            }
        }
        return Optional.empty();
    }

    private Optional<FlowNode> replacement(SequenceFlow arrival, Set<FlowNode> seen) {
        FlowNode old = arrival.getSource();
        Optional<FlowNode> previous = target.find(old.getId()).or(() -> renamed(old));
        return previous.isPresent() ? after(previous.get(), arrival) : replacement(old, seen);
    }

    /** The furthest place that a finished branch of a removed join has come to. */
    private Optional<FlowNode> afterFinishedBranches(FlowNode join, Set<FlowNode> seen) {
        return join.getIncoming().stream()
                .filter(it -> visited.contains(it.getSource().getId()))
                .filter(it -> tokens.stream().noneMatch(token -> source.leadsTo(token, it.getSource())))
                .flatMap(it -> replacement(it, new HashSet<>(seen)).stream())
                .reduce((one, other) -> target.precedes(one, other) ? other : one);
    }

    /** A gateway decides again if the flow that it chose is gone. A removed parallel branch is dropped. */
    private static Optional<FlowNode> after(FlowNode previous, SequenceFlow old) {
        return FlowGraph.counterpart(old, previous.getOutgoing())
                .map(SequenceFlow::getTarget)
                .or(() -> Optional.of(previous).filter(it -> it instanceof ExclusiveGateway));
    }
}
