package org.hito.workflow.validation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.hito.workflow.validation.FlowIndex.Flow;
import org.hito.workflow.validation.FlowIndex.Node;
import org.hito.workflow.validation.FlowIndex.Trigger;

/**
 * Simulates a BPMN process to validate it. It visits every state that an instance can reach: with every answer, every event,
 * and parallel steps in every order.
 */
final class ProcessSimulation {

    static final int MAX_STATES = 50_000;

    /** One standard step directly after another. {@code next} is empty for the end of the process. */
    record Succession(Marking.Result previous, String next) {}

    /**
     * @param visited the ids of the elements and flows that a token has passed
     * @param waits the other elements at which a token rests, each with the standard step before it
     * @param concurrent the pairs of elements that can have a token at the same time, in both orders
     * @param endless an element from which the process cannot end, unless an event subprocess cancels it
     */
    record Report(
            Set<ModelFault> faults,
            Set<String> visited,
            Set<Succession> successions,
            Set<Succession> waits,
            Set<List<String>> concurrent,
            Optional<String> endless) {}

    private final String file;
    private final FlowIndex index;
    private final SimulatedVariables variables;
    private final Set<String> standardSteps;
    private final Set<ModelFault> faults = new LinkedHashSet<>();
    private final Set<String> visited = new HashSet<>();
    private final Set<Succession> successions = new LinkedHashSet<>();
    private final Set<Succession> waits = new LinkedHashSet<>();
    private final Map<Marking, List<Marking>> predecessors = new LinkedHashMap<>();
    private final Map<List<String>, Boolean> reaches = new HashMap<>();
    private final Deque<Marking> pending = new ArrayDeque<>();

    /** @param standardSteps the elements whose order is reported */
    ProcessSimulation(String file, FlowIndex index, SimulatedVariables variables, Set<String> standardSteps) {
        this.file = file;
        this.index = index;
        this.variables = variables;
        this.standardSteps = standardSteps;
    }

    /** Stops at the first failing state, because later ones mostly follow from it. */
    Report run(List<Marking> starts) {
        starts.forEach(this::enqueue);
        for (int steps = 0; !pending.isEmpty() && faults.isEmpty(); ) {
            Marking state = pending.poll();
            List<Marking> next = successors(state).limit(MAX_STATES).toList();
            next.forEach(it -> enqueue(it).add(state));
            steps += next.size();
            if (steps >= MAX_STATES) {
                faults.add(ModelFault.warning(file, "", "too-complex", MAX_STATES));
                break;
            }
        }
        return new Report(faults, visited, successions, waits, concurrent(), endless());
    }

    /** Forgets the variables that nothing reads any more, so that paths merge again. Returns the state's predecessors. */
    private List<Marking> enqueue(Marking state) {
        Marking merged = state.retaining(name -> state.tokens().stream().anyMatch(it -> variables.isNeeded(it, name)));
        return predecessors.computeIfAbsent(merged, it -> {
            pending.add(it);
            return new ArrayList<>();
        });
    }

    private Stream<Marking> successors(Marking state) {
        if (state.tokens().isEmpty()) {
            if (state.branch().isEmpty() || standardSteps.contains(state.branch())) {
                successions.add(new Succession(state.last(), ""));
            }
            return Stream.empty();
        }
        List<Node> ready = state.tokens().stream()
                .distinct()
                .map(index::node)
                .filter(it -> isReady(state, it))
                .toList();
        if (ready.isEmpty()) {
            return fail(ModelFault.error(file, state.tokens().get(0), "deadlock"));
        }
        return ready.stream()
                .filter(it -> !isStep(it))
                .findFirst()
                .map(it -> execute(state, it))
                .orElseGet(() ->
                        ready.stream().flatMap(it -> Stream.concat(execute(state, it), interruptions(state, it))));
    }

    /** Everything else is passed at once. */
    private static boolean isStep(Node node) {
        return StandardSteps.waits(node.element())
                || node.element() instanceof Activity && !(node.element() instanceof SubProcess);
    }

    private boolean isReady(Marking state, Node node) {
        if (node.element() instanceof ParallelGateway) {
            return Collections.frequency(state.tokens(), node.id()) >= node.incoming();
        }
        return !(node.element() instanceof InclusiveGateway)
                || Collections.frequency(state.tokens(), node.id()) >= node.incoming()
                || state.tokens().stream().noneMatch(it -> !it.equals(node.id()) && reaches(it, node.id()));
    }

    private boolean reaches(String from, String to) {
        return reaches.computeIfAbsent(
                List.of(from, to), key -> index.after(from, it -> false).contains(to));
    }

    private Stream<Marking> execute(Marking state, Node node) {
        String id = node.id();
        visited.add(id);
        if (isStep(node) && Collections.frequency(state.tokens(), id) > 1) {
            return fail(ModelFault.warning(file, id, "runs-twice"));
        }
        if (!areSet(state, id, variables.readBy(id))) {
            return Stream.empty();
        }
        boolean joins = node.element() instanceof ParallelGateway || node.element() instanceof InclusiveGateway;
        Marking rest = joins ? state.minusAll(id::equals) : state.minus(id);
        if (node.element() instanceof SubProcess) {
            return Stream.of(rest.plus(index.starts(id)));
        }
        if (!standardSteps.contains(id)) {
            if (StandardSteps.waits(node.element()) && !(node.element() instanceof EventBasedGateway)) {
                waits.add(new Succession(state.last(), id));
            }
            return variables.results(id).flatMap(it -> leave(rest.set(it), node));
        }
        if (!(node.element() instanceof StartEvent)) {
            successions.add(new Succession(state.last(), id));
        }
        return variables.results(id).flatMap(it -> leave(rest.set(it).after(variables.standardResult(id, it)), node));
    }

    /** Side branches and event subprocesses are explored too, but do not count as a way for the main flow to end. */
    private Stream<Marking> interruptions(Marking state, Node node) {
        List<Marking> next = new ArrayList<>();
        for (Trigger trigger : StandardSteps.waits(node.element()) ? index.triggers(node.id()) : List.<Trigger>of()) {
            Marking interrupted =
                    state.minusAll(it -> index.isWithin(it, trigger.host())).plus(List.of(trigger.event()));
            if (!trigger.interrupting()) {
                enqueue(state.sideBranch(trigger.event()));
            } else if (index.node(trigger.event()).element() instanceof StartEvent) {
                enqueue(interrupted);
            } else {
                next.add(interrupted);
            }
        }
        return next.stream();
    }

    private Stream<Marking> leave(Marking state, Node node) {
        if (node.isOutcome() && RequestModel.terminates(node.element())) {
            return Stream.of(state.minusAll(it -> true));
        }
        if (node.outgoing().isEmpty()) {
            String scope = node.scope();
            boolean completes = !scope.equals(FlowIndex.PROCESS)
                    && Stream.concat(state.tokens().stream(), Stream.of(state.branch()))
                            .noneMatch(it -> index.isWithin(it, scope));
            return completes ? leave(state, index.node(scope)) : Stream.of(state);
        }
        if (node.element() instanceof EventBasedGateway) {
            return node.outgoing().stream().map(it -> take(state, List.of(it)));
        }
        return node.element() instanceof ParallelGateway
                ? Stream.of(take(state, node.outgoing()))
                : choose(state, node);
    }

    private Stream<Marking> choose(Marking state, Node node) {
        List<Flow> chosen = new ArrayList<>();
        for (Flow flow : node.outgoing()) {
            if (flow.isDefault() || node.element() instanceof ExclusiveGateway && !chosen.isEmpty()) {
                continue;
            }
            if (!areSet(state, flow.id(), variables.readBy(flow.id()))) {
                return Stream.empty();
            }
            Optional<Boolean> holds = flow.condition().isEmpty()
                    ? Optional.of(true)
                    : Conditions.evaluate(flow.condition(), state.variables());
            if (holds.isEmpty()) {
                return fail(ModelFault.error(file, flow.id(), "condition-type", flow.drawnCondition()));
            }
            if (holds.get()) {
                chosen.add(flow);
            }
        }
        if (chosen.isEmpty()) {
            node.outgoing().stream().filter(Flow::isDefault).forEach(chosen::add);
        }
        return chosen.isEmpty() ? fail(ModelFault.error(file, node.id(), "no-flow")) : Stream.of(take(state, chosen));
    }

    private Marking take(Marking state, List<Flow> flows) {
        flows.forEach(it -> visited.add(it.id()));
        return state.plus(flows.stream().map(Flow::target).toList());
    }

    private boolean areSet(Marking state, String element, Set<String> names) {
        List<String> unset =
                names.stream().filter(it -> !state.variables().containsKey(it)).toList();
        unset.forEach(it -> faults.add(ModelFault.error(file, element, "variable-unset", MemberCondition.display(it))));
        return unset.isEmpty();
    }

    private Stream<Marking> fail(ModelFault fault) {
        faults.add(fault);
        return Stream.empty();
    }

    private Set<List<String>> concurrent() {
        Set<List<String>> pairs = new LinkedHashSet<>();
        predecessors.keySet().stream().map(Marking::tokens).distinct().forEach(tokens -> {
            for (String first : tokens) {
                tokens.stream().filter(it -> !it.equals(first)).forEach(it -> pairs.add(List.of(first, it)));
            }
        });
        return pairs;
    }

    private Optional<String> endless() {
        Map<Marking, List<Marking>> stuck = new LinkedHashMap<>(predecessors);
        Deque<Marking> ending = new ArrayDeque<>(
                stuck.keySet().stream().filter(it -> it.tokens().isEmpty()).toList());
        while (!ending.isEmpty()) {
            Optional.ofNullable(stuck.remove(ending.pop())).ifPresent(ending::addAll);
        }
        return stuck.keySet().stream()
                .reduce((first, later) -> later)
                .map(it -> it.tokens().get(0));
    }
}
