package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/**
 * Plans which earlier steps a process instance must still do after it is migrated to a BPMN model that added them. The
 * plan holds those tasks, the conditions and decision tables that wait for their answers, and the loops that these can
 * choose. Everything else before the current step is skipped.
 */
final class CatchUpPlan {

    private final FlowGraph graph;
    private final MigrationReplay.Facts facts;
    private final Set<String> pending;

    /** @param pending the ids of the elements and flows */
    CatchUpPlan(FlowGraph graph, MigrationReplay.Facts facts, Collection<String> pending) {
        this.graph = graph;
        this.facts = facts;
        this.pending = new TreeSet<>(pending);
    }

    /** Only a single user task can be done on its own. A message at its boundary would lead back into the main flow. */
    static boolean supports(FlowNode step) {
        return step instanceof UserTask task
                && task.getLoopCharacteristics() == null
                && FlowGraph.boundaryEvents(task).stream()
                        .flatMap(it -> it.getEventDefinitions().stream())
                        .allMatch(TimerEventDefinition.class::isInstance);
    }

    static boolean isOwnTable(FlowNode step) {
        return step instanceof BusinessRuleTask table && table.getCamundaDecisionRef() != null;
    }

    Set<String> pending() {
        return pending;
    }

    /** @param wanted which of the skipped tasks are to be done */
    void add(MigrationReplay path, Predicate<FlowNode> wanted) {
        Predicate<FlowNode> eligible = wanted.and(CatchUpPlan::supports);
        path.skipped().stream().filter(eligible.or(CatchUpPlan::isOwnTable)).forEach(it -> pending.add(it.getId()));
        List<FlowNode> choices = path.reached().stream()
                .filter(it -> path.waitsFor(it, eligible)
                        || (it instanceof BoundaryEvent timer
                                && path.isConditional(timer)
                                && eligible.test(timer.getAttachedTo())))
                .toList();
        choices.forEach(it -> pending.add(it.getId()));
        graph.loops().stream()
                .filter(it -> choices.contains(it.getSource()) || path.isConditional(it.getSource()))
                .filter(loop -> choices.stream().anyMatch(it -> graph.leadsTo(it, loop.getSource())))
                .forEach(it -> pending.add(it.getId()));
    }

    /** The steps that a loop of this plan goes back over without running them again. */
    List<FlowNode> notRepeated() {
        return graph.loops().stream()
                .filter(it -> pending.contains(it.getId()))
                .flatMap(this::notRepeated)
                .distinct()
                .toList();
    }

    private Stream<FlowNode> notRepeated(SequenceFlow loop) {
        return graph.from(List.of(loop.getTarget())).stream()
                .filter(it -> graph.leadsTo(it, loop.getSource()))
                .filter(it -> it instanceof UserTask task
                        ? !facts.canRepeat(task)
                        : it instanceof CallActivity
                                || it instanceof ServiceTask
                                || (it instanceof BusinessRuleTask && !isOwnTable(it)));
    }

    /**
     * The first tasks of the plan.
     *
     * @param busy the elements that have a token
     */
    List<FlowNode> first(MigrationReplay path, Collection<FlowNode> busy) {
        List<FlowNode> planned = graph.nodes(pending);
        Predicate<FlowNode> awaitsChoice = node -> node instanceof BoundaryEvent
                || (path.isConditional(node) && planned.stream().anyMatch(it -> graph.precedes(it, node)));
        return new Walk(busy)
                .from(planned.stream().filter(awaitsChoice.negate()).toList());
    }

    /**
     * The tasks that follow a catch-up task, or its timer.
     *
     * @param busy the elements that have another token
     */
    List<FlowNode> after(FlowNode done, Collection<FlowNode> busy) {
        if (done instanceof BoundaryEvent timer) {
            pending.remove(timer.getAttachedTo().getId());
        }
        pending.add(done.getId());
        Walk walk = new Walk(busy);
        return walk.from(walk.leave(done));
    }

    /** Moves along the flows in the order of the model, until every path has come to a task. */
    private final class Walk {

        private final List<FlowNode> busy;
        private final Set<SequenceFlow> repeated = new HashSet<>();

        Walk(Collection<FlowNode> busy) {
            this.busy = new ArrayList<>(busy);
        }

        List<FlowNode> from(Collection<FlowNode> nodes) {
            List<FlowNode> tasks = new ArrayList<>();
            Set<FlowNode> next = new LinkedHashSet<>(nodes);
            while (!next.isEmpty()) {
                FlowNode node = next.stream()
                        .filter(it -> next.stream().noneMatch(other -> graph.precedes(other, it)))
                        .findFirst()
                        .orElse(next.iterator().next());
                next.remove(node);
                // Another token will come here, so a join waits for it.
                if (busy.stream().anyMatch(it -> graph.leadsTo(it, node))) {
                    continue;
                }
                if (node instanceof UserTask && pending.contains(node.getId())) {
                    tasks.add(node);
                    busy.add(node);
                } else {
                    next.addAll(leave(node));
                }
            }
            return tasks;
        }

        /** Any flow will do after an element that is not pending, because only chosen paths have pending steps. */
        List<FlowNode> leave(FlowNode node) {
            boolean decides = pending.remove(node.getId());
            if (decides && isOwnTable(node)) {
                facts.discardResult((BusinessRuleTask) node);
            }
            return (decides ? new FlowChooser(List.of(), facts).at(node) : FlowGraph.outgoing(node))
                    .stream()
                            .filter(it -> !graph.loops().contains(it) || repeat(it))
                            .map(SequenceFlow::getTarget)
                            .toList();
        }

        /** Plans the tasks of the loop again. */
        private boolean repeat(SequenceFlow loop) {
            if (!pending.contains(loop.getId()) || !repeated.add(loop)) {
                return false;
            }
            Set<String> done = notRepeated(loop).map(FlowNode::getId).collect(Collectors.toSet());
            add(
                    new MigrationReplay(
                            loop.getTarget(), done, List.of(), it -> !graph.leadsTo(it, loop.getSource()), facts),
                    it -> true);
            return true;
        }
    }
}
