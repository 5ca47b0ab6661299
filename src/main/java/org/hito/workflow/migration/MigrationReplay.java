package org.hito.workflow.migration;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/**
 * Simulates the path that a running process instance would have taken through the model that it is migrated to. Choices that
 * the instance has made are kept. New conditions are evaluated, unless they need the answers of a step that is still to be
 * done.
 */
final class MigrationReplay {

    /** The data of the instance. */
    interface Facts {

        /** Empty if the condition cannot be evaluated. */
        Optional<Boolean> evaluate(String condition);

        boolean asks(UserTask task, String field);

        /** Whether a finished task can be submitted again. */
        boolean canRepeat(UserTask task);

        /** Makes the next condition that reads the table's result evaluate it again. */
        void discardResult(BusinessRuleTask table);
    }

    private static final Pattern NAME = Pattern.compile("\\w+");

    private final Set<String> known;
    private final FlowChooser flowChooser;
    private final Predicate<FlowNode> stop;
    private final Facts facts;

    /** The value is true if it depends on a missing answer or on a timer whether the element is reached. */
    private final Map<FlowNode, Boolean> reached = new LinkedHashMap<>();

    private final Set<FlowNode> missing = new LinkedHashSet<>();
    private final Set<SequenceFlow> arrivals = new LinkedHashSet<>();
    private boolean inDoubt;

    /**
     * @param known the ids of the elements that the instance has passed
     * @param taken the flows that it took, in the model that it has followed
     * @param stop the elements before which the path ends
     */
    MigrationReplay(
            FlowNode from, Set<String> known, Collection<SequenceFlow> taken, Predicate<FlowNode> stop, Facts facts) {
        this.known = Set.copyOf(known);
        this.flowChooser = new FlowChooser(taken, facts);
        this.stop = stop;
        this.facts = facts;
        follow(from);
        // A new condition may turn away from the instance's position, for lack of an answer that nobody can give now.
        if (arrivals.isEmpty()) {
            inDoubt = true;
            follow(from);
        }
    }

    private void follow(FlowNode from) {
        // A condition after a join can be reached before the branch that asks for its answer.
        int before;
        do {
            before = missing.size();
            reached.clear();
            arrivals.clear();
            visit(from, false);
        } while (missing.size() > before);
    }

    Set<FlowNode> reached() {
        return reached.keySet();
    }

    /** The elements on the path that the instance has not passed. */
    List<FlowNode> skipped() {
        return reached.keySet().stream()
                .filter(it -> !known.contains(it.getId()))
                .toList();
    }

    boolean isConditional(FlowNode node) {
        return reached.getOrDefault(node, false);
    }

    /** The flows on which the path ended. */
    Set<SequenceFlow> arrivals() {
        return arrivals;
    }

    private void visit(FlowNode node, boolean afterUndecided) {
        boolean skipped = !known.contains(node.getId());
        boolean conditional = afterUndecided && skipped;
        if (reached.containsKey(node) && (conditional || !isConditional(node))) {
            return;
        }
        reached.put(node, conditional);
        if (skipped) {
            missing.add(node);
        }
        boolean waits = waitsFor(node, it -> true)
                || (inDoubt
                        && skipped
                        && node instanceof ExclusiveGateway
                        && node.getOutgoing().size() > 1);
        for (SequenceFlow flow : waits ? FlowGraph.outgoing(node) : flowChooser.at(node)) {
            if (stop.test(flow.getTarget())) {
                arrivals.add(flow);
            } else {
                visit(flow.getTarget(), conditional || waits);
            }
        }
        for (BoundaryEvent event : FlowGraph.boundaryEvents(node)) {
            if (event.cancelActivity() && (known.contains(event.getId()) || (skipped && CatchUpPlan.supports(node)))) {
                visit(event, true);
            }
        }
    }

    /** Whether a condition after the element reads a field of such a skipped task, or a table that follows one. */
    boolean waitsFor(FlowNode node, Predicate<FlowNode> tasks) {
        List<String> names = namesReadAfter(node);
        return missing.stream()
                .dropWhile(it -> !(it instanceof UserTask && tasks.test(it)))
                .anyMatch(step -> names.stream()
                        .anyMatch(name -> step instanceof UserTask task
                                ? tasks.test(task) && facts.asks(task, name)
                                : step instanceof BusinessRuleTask rule
                                        && name.equals(rule.getCamundaResultVariable())));
    }

    /** The flows that the stored answers choose. */
    List<SequenceFlow> chosenAt(FlowNode node) {
        return flowChooser.at(node);
    }

    /** The tasks on the path that can be done again, and whose fields a condition after the element reads. */
    List<FlowNode> repeatableTasksReadBy(FlowNode node) {
        List<String> names = namesReadAfter(node);
        return reached.keySet().stream()
                .filter(it -> it instanceof UserTask task
                        && names.stream().anyMatch(name -> facts.asks(task, name))
                        && facts.canRepeat(task))
                .toList();
    }

    static List<String> namesReadAfter(FlowNode node) {
        return FlowGraph.outgoing(node).stream()
                .flatMap(it -> NAME.matcher(FlowGraph.condition(it)).results())
                .map(MatchResult::group)
                .toList();
    }
}
