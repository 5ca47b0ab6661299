package org.hito.workflow.validation;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.hito.workflow.validation.ProcessSimulation.Succession;

/**
 * Validates a chamber's customised project model. It may add reviews and choose where a project returns to, but it cannot
 * add or bypass a gate (the decision that ends a stage).
 */
final class ProjectRules {

    static final String GATING = "project-gating";

    private static final String STAGE = "project-stage";
    private static final String SHORT_STAGE = "project-short-stage";
    private static final String GATE = "project-gate";
    private static final List<String> GATES = List.of("G0", "G1", "G2", "G3", "G4");

    /** The steps that decide a gate, by the process that must end with one of them. */
    private static final Map<String, Set<String>> DECISIONS =
            Map.of(STAGE, Set.of(GATE), GATE, Set.of("decide-gate", "decide-unmet", "${adoptResolutionDelegate}"));

    private final String file;
    private final FlowIndex index;

    ProjectRules(String file, FlowIndex index) {
        this.file = file;
        this.index = index;
    }

    /** @param standard the successions of Hito's own model */
    List<ModelFault> faults(String process, Set<Succession> successions, Set<Succession> standard) {
        if (process.equals(GATING)) {
            List<ModelFault> stages =
                    index.nodes().stream().flatMap(it -> stageFault(it.id())).toList();
            return stages.isEmpty()
                    ? successions.stream()
                            .flatMap(it -> isOnShortPath(it) ? shortPathFault(it, standard) : orderFault(it))
                            .toList()
                    : stages;
        }
        Set<String> decisions = DECISIONS.get(process);
        if (decisions == null) {
            return List.of();
        }
        return successions.stream()
                .filter(it -> it.next().isEmpty())
                .map(it -> it.previous().step())
                .filter(last -> !decisions.contains(index.behaviour(last)))
                .map(last -> ModelFault.error(file, last, "gate-undecided"))
                .toList();
    }

    private Stream<ModelFault> stageFault(String id) {
        String called = index.behaviour(id);
        if (called.equals(STAGE) && gate(id).isEmpty()) {
            return Stream.of(ModelFault.warning(file, id, "gate-unnamed"));
        }
        boolean extra = called.equals(GATE) || called.equals(STAGE) && !GATES.contains(gate(id));
        return extra ? Stream.of(ModelFault.error(file, id, "gate-extra")) : Stream.empty();
    }

    private boolean isOnShortPath(Succession succession) {
        return Stream.of(succession.previous().step(), succession.next()).anyMatch(it -> isOfShortPath(index, it));
    }

    /** A model may lack all these steps. */
    static boolean isOfShortPath(FlowIndex index, String id) {
        return Set.of(SHORT_STAGE, "project.amount-reopened").contains(index.behaviour(id));
    }

    /** Only a small project may skip gates, and only as the standard model does. */
    private Stream<ModelFault> shortPathFault(Succession succession, Set<Succession> standard) {
        String step = succession.previous().step();
        return require(standard.contains(succession), step.isEmpty() ? succession.next() : step, "gate-short-path");
    }

    private Stream<ModelFault> orderFault(Succession succession) {
        String step = succession.previous().step();
        String next = succession.next();
        int from = GATES.indexOf(gate(step));
        int to = GATES.indexOf(gate(next));
        if (step.isEmpty()) {
            boolean sideBranch = succession.previous().equals(Marking.Result.NONE);
            return require(sideBranch ? to < 0 : to == 0, next, "gate-first");
        }
        if (from < 0) {
            return require(to < 0, next, "gate-first");
        }
        Object outcome = succession.previous().value("gateOutcome").orElse("");
        int furthest = outcome.equals("GO") ? from + 1 : from;
        if (outcome.equals("KILL") || furthest == GATES.size()) {
            return require(next.isEmpty(), step, "gate-final", gate(step), outcome);
        }
        return require(to >= 0 && to <= furthest, step, "gate-bypassed", GATES.get(furthest));
    }

    private Stream<ModelFault> require(boolean holds, String element, String key, Object... arguments) {
        return holds ? Stream.empty() : Stream.of(ModelFault.error(file, element, key, arguments));
    }

    /** The gate that a call passes to its stage. Empty if it passes none, or if the element is not a stage. */
    private String gate(String id) {
        if (!index.behaviour(id).equals(STAGE)) {
            return "";
        }
        return StandardSteps.extensions(index.node(id).element())
                .filter(it -> it instanceof CamundaIn in && "gate".equals(in.getCamundaTarget()))
                .map(it -> Objects.toString(((CamundaIn) it).getCamundaSourceExpression(), ""))
                .map(it -> it.replaceFirst("^[$#]\\{\\s*['\"](\\w+)['\"]\\s*}$", "$1"))
                .findFirst()
                .orElse("");
    }
}
