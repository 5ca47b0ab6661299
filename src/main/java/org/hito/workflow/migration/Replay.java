package org.hito.workflow.migration;

import java.util.ArrayList;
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
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/**
 * Follows a model along the path that an instance would have taken on it. Choices that the instance has made are kept. New
 * conditions are evaluated, unless they need the answers of a step that is still to be done.
 */
final class Replay {

    /** The data of the instance. */
    interface Facts {

        /** Empty if the condition cannot be evaluated. */
        Optional<Boolean> evaluate(String condition);

        boolean asks(UserTask task, String field);
    }

    private static final Pattern NAME = Pattern.compile("\\w+");

    private final Set<String> known;
    private final Collection<SequenceFlow> taken;
    private final Predicate<FlowNode> stop;
    private final Facts facts;

    /** The value is true if it depends on missing answers whether the element is reached. */
    private final Map<FlowNode, Boolean> reached = new LinkedHashMap<>();

    private final Set<FlowNode> undecided = new LinkedHashSet<>();
    private final Set<SequenceFlow> arrivals = new LinkedHashSet<>();

    /**
     * @param known the ids of the elements that the instance has passed
     * @param taken the flows that it took, in the model that it has followed
     * @param stop the elements before which the path ends
     */
    Replay(
            Collection<FlowNode> from,
            Set<String> known,
            Collection<SequenceFlow> taken,
            Predicate<FlowNode> stop,
            Facts facts) {
        this.known = Set.copyOf(known);
        this.taken = taken;
        this.stop = stop;
        this.facts = facts;
        from.forEach(it -> visit(it, false));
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

    /** The elements whose conditions wait for the answers of skipped steps. */
    Set<FlowNode> undecided() {
        return undecided;
    }

    /** The flows on which the path ended. */
    Set<SequenceFlow> arrivals() {
        return arrivals;
    }

    private void visit(FlowNode node, boolean afterUndecided) {
        boolean conditional = afterUndecided && !known.contains(node.getId());
        if (reached.containsKey(node) && (conditional || !isConditional(node))) {
            return;
        }
        reached.put(node, conditional);
        List<SequenceFlow> flows = FlowGraph.outgoing(node);
        boolean waits = flows.stream().anyMatch(this::needsMissingAnswer);
        if (waits && !conditional) {
            undecided.add(node);
        }
        for (SequenceFlow flow : waits ? flows : chosen(node, flows)) {
            if (stop.test(flow.getTarget())) {
                arrivals.add(flow);
            } else {
                visit(flow.getTarget(), conditional || waits);
            }
        }
        FlowGraph.boundaryEvents(node).stream()
                .filter(it -> it.cancelActivity() && known.contains(it.getId()))
                .forEach(it -> visit(it, false));
    }

    private List<SequenceFlow> chosen(FlowNode node, List<SequenceFlow> flows) {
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

    /** Whether the condition reads a field of a skipped task, or the result of a table that follows such a task. */
    boolean needsMissingAnswer(SequenceFlow flow) {
        List<String> names = NAME.matcher(FlowGraph.condition(flow))
                .results()
                .map(MatchResult::group)
                .toList();
        return skipped().stream().dropWhile(it -> !(it instanceof UserTask)).anyMatch(node -> names.stream()
                .anyMatch(name -> node instanceof UserTask task
                        ? facts.asks(task, name)
                        : node instanceof BusinessRuleTask rule && name.equals(rule.getCamundaResultVariable())));
    }
}
