package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.validation.FlowIndex.Flow;
import org.hito.workflow.validation.FlowIndex.Node;
import org.hito.workflow.validation.ProcessSimulation.Report;
import org.hito.workflow.validation.ProcessSimulation.Succession;

/**
 * Validates a chamber's customised BPMN model by simulating both it and Hito's standard model. Every path must be able
 * to run, and must pass the {@link StandardSteps} in the same order as in the standard model.
 */
final class SimulationCheck {

    private final String file;
    private final String process;
    private final Set<ModelFault> faults = new LinkedHashSet<>();

    private record Run(FlowIndex index, Map<String, String> steps, CustomVariables own, Report report) {}

    private SimulationCheck(String file) {
        this.file = file;
        this.process = ModelFiles.id(file);
    }

    /** The model must have passed the allow-list and the engine's parser. */
    static List<ModelFault> faults(
            String file, BpmnModelInstance model, Map<String, byte[]> shipped, Map<String, byte[]> all) {
        SimulationCheck check = new SimulationCheck(file);
        BpmnModelInstance standard = shipped.containsKey(file)
                ? Bpmn.readModelFromStream(new ByteArrayInputStream(shipped.get(file)))
                : Bpmn.createExecutableProcess().startEvent().endEvent().done();
        StandardSteps steps = new StandardSteps(file, standard, shipped.keySet());
        Run changed = check.run(model, steps, all);
        check.compare(changed, check.run(standard, steps, Map.of()));
        check.sharedKeys(changed);
        RequestModel.of(model).ifPresent(it -> check.oneOutcome(changed));
        return List.copyOf(check.faults);
    }

    private Run run(BpmnModelInstance model, StandardSteps standardSteps, Map<String, byte[]> files) {
        FlowIndex index = new FlowIndex(model);
        Map<String, String> steps = standardSteps.in(index);
        CustomVariables own = CustomVariables.of(file, model, files, Set.of());
        // What starts in the middle has passed none of the other processes.
        Map<String, Optional<Object>> unanswered = own.all().stream()
                .filter(it -> !own.sources(it.name()).isEmpty())
                .collect(Collectors.toMap(
                        CustomVariables.Variable::name,
                        it -> it.nullable() ? Optional.empty() : Optional.of(false),
                        (first, second) -> first));
        List<Marking> starts = Stream.concat(
                        index.starts(FlowIndex.PROCESS).stream(),
                        StepResults.ALL.entries().getOrDefault(process, List.of()).stream()
                                .filter(index::contains))
                .flatMap(start -> SimulatedVariables.atStartOf(process)
                        .map(it -> Marking.at(start, it, steps.containsKey(start))
                                .set(SendBackCheck.atStart(model, index)))
                        .map(it -> steps.containsKey(start) ? it.set(unanswered) : it))
                .toList();
        SimulatedVariables variables = new SimulatedVariables(index, own);
        return new Run(index, steps, own, new ProcessSimulation(file, index, variables, steps.keySet()).run(starts));
    }

    /** A failing path hides what follows it, so later findings wait until the earlier ones are fixed. */
    private void compare(Run changed, Run standard) {
        changed.index().nodes().forEach(it -> structure(changed.index(), it));
        faults.addAll(changed.report().faults());
        faults.addAll(new ProjectRules(file, changed.index())
                .faults(
                        process,
                        changed.report().successions(),
                        standard.report().successions()));
        faults.addAll(new YearRules(file, changed.index())
                .faults(process, changed.report().successions()));
        if (!faults.isEmpty()) {
            return;
        }
        if (standard.report().endless().isEmpty()) {
            changed.report().endless().ifPresent(it -> faults.add(ModelFault.error(file, it, "endless")));
        }
        unusedFlows(changed);
        standardSteps(changed, standard);
        waits(changed, standard);
        // The project model decides the order of its stages itself.
        if (!process.equals(ProjectRules.GATING)) {
            changed.report().successions().stream()
                    .filter(it -> !standard.report().successions().contains(it) && !repeatsFunding(it))
                    .filter(it -> it.next().isEmpty() || standard.steps().containsKey(it.next()))
                    .findFirst()
                    .ifPresent(it -> wrongOrder(it, standard));
        }
    }

    /** A condition reads the newest answer, so of two parallel steps the later one would overwrite the other. */
    private void sharedKeys(Run run) {
        for (List<String> pair : run.report().concurrent()) {
            FlowNode other = run.index().node(pair.get(1)).element();
            if (pair.get(0).compareTo(pair.get(1)) < 0) {
                List<String> keys = ownAnswers(run, pair.get(1)).toList();
                ownAnswers(run, pair.get(0))
                        .filter(keys::contains)
                        .forEach(it -> faults.add(
                                ModelFault.warning(file, pair.get(0), "parallel-key", it, ElementName.label(other))));
            }
        }
    }

    private static Stream<String> ownAnswers(Run run, String step) {
        return run.index().node(step).element() instanceof UserTask task
                ? run.own().answers().getOrDefault(ModelFiles.formRef(task), List.of()).stream()
                        .map(CustomVariables.Variable::name)
                : Stream.empty();
    }

    /** A request has one outcome, and asks the council one question at a time. */
    private void oneOutcome(Run request) {
        FlowIndex index = request.index();
        for (List<String> pair : request.report().concurrent()) {
            Node first = index.node(pair.get(0));
            Node second = index.node(pair.get(1));
            if (isPlainEnd(first)
                    && Stream.concat(Stream.of(second.id()), index.mainFlowAfter(second.id()).stream())
                            .map(index::node)
                            .anyMatch(it -> isPlainEnd(it) && !outcome(it).equals(outcome(first)))) {
                faults.add(ModelFault.error(file, first.id(), "request-outcomes"));
            } else if (RequestModel.isVote(first.element()) && RequestModel.isVote(second.element())) {
                faults.add(ModelFault.error(file, first.id(), "vote-parallel"));
            }
        }
    }

    /** A terminate end event sets the outcome, whatever the other branches have reached. */
    private static boolean isPlainEnd(Node node) {
        return node.isOutcome() && !RequestModel.terminates(node.element());
    }

    private static String outcome(Node end) {
        return ElementName.label(end.element());
    }

    /** A review may send the team back to secure the resources again. */
    private static boolean repeatsFunding(Succession succession) {
        return succession.next().equals(MethodCheck.FUNDING)
                && succession.previous().step().equals(MethodCheck.FUNDING);
    }

    private void structure(FlowIndex index, Node node) {
        if (node.element() instanceof ParallelGateway || node.element() instanceof EventBasedGateway) {
            node.outgoing().stream()
                    .filter(it -> !it.condition().isEmpty())
                    .forEach(it -> faults.add(ModelFault.warning(file, it.id(), "condition-ignored")));
        }
        if (node.incoming() > 1
                && !StandardSteps.waits(node.element())
                && index.after(node.id(), it -> StandardSteps.waits(it.element()) || it.incoming() == 0)
                        .contains(node.id())) {
            faults.add(ModelFault.error(file, node.id(), "busy-loop"));
        }
    }

    private void unusedFlows(Run changed) {
        Set<String> visited = changed.report().visited();
        List<Flow> unused = changed.index().nodes().stream()
                .flatMap(it -> it.outgoing().stream())
                .filter(it -> visited.contains(it.source()) && !visited.contains(it.id()) && !it.isDefault())
                .toList();
        unused.forEach(it -> faults.add(ModelFault.warning(file, it.id(), "flow-unused")));
        changed.index().nodes().stream()
                .filter(it -> unused.isEmpty() && !it.outgoing().isEmpty() && !visited.contains(it.id()))
                .findFirst()
                .ifPresent(it -> faults.add(ModelFault.warning(file, it.id(), "unreachable")));
    }

    private void standardSteps(Run changed, Run standard) {
        boolean hasShortPath =
                changed.steps().keySet().stream().anyMatch(it -> ProjectRules.isOfShortPath(changed.index(), it));
        standard.steps().forEach((id, settings) -> {
            boolean leftOut = !hasShortPath && ProjectRules.isOfShortPath(standard.index(), id);
            if (!leftOut && !settings.equals(changed.steps().get(id))) {
                faults.add(ModelFault.warning(file, id, "standard-step-changed", name(standard, id)));
            }
        });
        changed.steps().keySet().stream()
                .filter(it -> !standard.steps().containsKey(it))
                .forEach(it -> faults.add(
                        changed.index().node(it).element() instanceof UserTask task
                                ? ModelFault.warning(file, it, "standard-form-misplaced", ModelFiles.formRef(task))
                                : ModelFault.warning(file, it, "standard-step-misplaced")));
    }

    private void waits(Run changed, Run standard) {
        if (standard.steps().isEmpty()) {
            return;
        }
        for (Succession wait : changed.report().waits()) {
            WaitRules.objection(process, changed.index(), wait.previous())
                    .ifPresent(key -> faults.add(ModelFault.warning(file, wait.next(), key)));
        }
    }

    private void wrongOrder(Succession wrong, Run standard) {
        Marking.Result previous = wrong.previous();
        Optional<String> expected = standard.report().successions().stream()
                .filter(it -> it.previous().equals(previous))
                .map(Succession::next)
                .findFirst();
        if (expected.isEmpty() && !faults.isEmpty()) {
            return;
        }
        String next = expected.orElse("");
        String key = expected.isEmpty() ? "order-side-branch" : next.isEmpty() ? "order-end" : "order";
        faults.add(new ModelFault(
                file,
                wrong.next().isEmpty() ? previous.step() : wrong.next(),
                overridesCouncil(wrong) ? ModelFault.Severity.ERROR : ModelFault.Severity.WARNING,
                key,
                List.of(name(standard, previous.step()) + previous.describeValues(), name(standard, next))));
    }

    /** No release ran such a path as drawn, because Hito enforces the vote. */
    private boolean overridesCouncil(Succession wrong) {
        return process.equals(MethodCheck.LIFE)
                ? wrong.previous().isNotApproved()
                : process.equals(MethodCheck.COUNCIL)
                        && wrong.previous().value("resolution").isEmpty();
    }

    private static String name(Run run, String id) {
        String element = run.index().contains(id)
                ? id
                : run.index().starts(FlowIndex.PROCESS).get(0);
        return Objects.toString(run.index().node(element).element().getName(), element);
    }
}
