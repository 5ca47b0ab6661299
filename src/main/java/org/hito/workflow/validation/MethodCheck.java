package org.hito.workflow.validation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;

/**
 * Checks that a chamber's customised lifecycle and phase models still follow the cluster methodology: each phase ends by
 * submitting evidence to the council, which can return it, and funding cannot be bypassed.
 */
final class MethodCheck {

    static final String LIFE = "initiative-lifecycle";
    static final String PHASE = "phase-";
    static final String COUNCIL = "council-approval";
    private static final String OPERATION = "ServiceTask_BeginOperation";
    static final String SUBMISSION = "UserTask_SubmitMilestone";
    static final String FUNDING = "UserTask_SecureResources";
    private static final String FUNDED = "phase-structuring";
    private static final String END = "EndEvent_PhaseSubmitted";
    private static final String CONSULTATION = "ServiceTask_RequestOpinions";
    private static final String AGAIN = "round";

    /** The check that must run before a milestone is submitted, by phase. */
    private static final Map<String, String> CHECKS = Map.of(
            "phase-mobilisation",
            "ServiceTask_CheckMobilisation",
            FUNDED,
            "ServiceTask_CheckReadiness",
            "phase-implementation",
            "ServiceTask_CheckFoundations");

    private final String file;
    private final DiagramGraph diagramGraph;
    private final List<ModelFault> faults;

    private MethodCheck(String file, BpmnModelInstance model, List<ModelFault> faults) {
        this.file = file;
        this.diagramGraph = DiagramGraph.of(model);
        this.faults = faults;
    }

    static void check(String file, BpmnModelInstance model, List<ModelFault> faults) {
        String id = ModelFiles.id(file);
        MethodCheck check = new MethodCheck(file, model, faults);
        if (id.equals(LIFE)) {
            check.checkLifecycle();
        } else if (id.startsWith(PHASE)) {
            check.phase(id);
        }
    }

    /** Checks a process that replaces none of Hito's. */
    static void checkAdded(String file, BpmnModelInstance model, List<ModelFault> faults) {
        if (file.contains("/" + PHASE)) {
            faults.add(ModelFault.error(file, "", "four-phases", LIFE));
        } else if (RequestModel.of(model).isEmpty()
                && !model.getModelElementsByType(CallActivity.class).isEmpty()) {
            faults.add(ModelFault.warning(file, "", "own-process-calls"));
        }
    }

    private void checkLifecycle() {
        for (FlowNode phase :
                diagramGraph.nodes().stream().filter(MethodCheck::isPhase).toList()) {
            Set<FlowNode> unasked = diagramGraph.reached(after(phase), MethodCheck::isCouncil, it -> true);
            if (unasked.stream()
                    .anyMatch(
                            it -> isPhase(it) && !it.equals(phase) || it.getId().equals(OPERATION))) {
                refuse(phase, "council-gate", COUNCIL);
            }
        }
        Predicate<FlowNode> funding = it -> calls(it, FUNDED);
        diagramGraph.reached(diagramGraph.start(), funding).stream()
                .filter(it -> calls(it, "phase-implementation") || it.getId().equals(OPERATION))
                .forEach(it -> refuse(it, "funding", FUNDED));
    }

    private void phase(String id) {
        List<FlowNode> earlyEnds = reachedWithout(SUBMISSION)
                .filter(it -> it instanceof EndEvent && !it.getId().equals(END))
                .toList();
        String proposal = id.equals(FUNDED) ? CONSULTATION : CHECKS.getOrDefault(id, SUBMISSION);
        earlyEnds.forEach(it -> refuse(it, "early-end", name(proposal)));
        requireStepBefore(SUBMISSION, it -> it.getId().equals(END));
        requireStepBefore("ServiceTask_CompileDossier", it -> it instanceof EndEvent && !earlyEnds.contains(it));
        if (CHECKS.containsKey(id)) {
            requireStepBefore(CHECKS.get(id), it -> it.getId().equals(SUBMISSION));
        }
        if (id.equals(FUNDED)) {
            // Only the simulation can tell whether parallel branches wait for each other.
            boolean past = diagramGraph
                    .reached(
                            List.of(diagramGraph.start()),
                            it -> it.getId().equals(FUNDING) || it instanceof ParallelGateway,
                            it -> !isAgain(it))
                    .stream()
                    .anyMatch(it -> it.getId().equals(SUBMISSION));
            if (past) {
                refuse(null, "funding", name(FUNDING));
            }
        }
        boolean back = diagramGraph.nodes().stream()
                .flatMap(it -> it.getOutgoing().stream())
                .filter(it -> isAgain(it))
                .anyMatch(it -> diagramGraph.reached(it.getTarget(), node -> false).stream()
                        .anyMatch(node -> node.getId().equals(SUBMISSION)));
        if (!back) {
            refuse(null, "resubmission", "${round > 1}", name(SUBMISSION));
        }
    }

    /** Reports a fault if any path reaches the goal without passing this step. */
    private void requireStepBefore(String station, Predicate<FlowNode> goal) {
        if (reachedWithout(station).anyMatch(goal)) {
            refuse(null, "evidence", name(station));
        }
    }

    private Stream<FlowNode> reachedWithout(String station) {
        return diagramGraph
                .reached(diagramGraph.start(), it -> it.getId().equals(station) || DiagramGraph.startsSideBranch(it))
                .stream();
    }

    /** The id, if the model has lost the element. */
    private Object name(String id) {
        return diagramGraph.nodes().stream()
                .filter(it -> it.getId().equals(id))
                .<Object>map(ElementName::of)
                .findFirst()
                .orElse(id);
    }

    private static List<FlowNode> after(FlowNode node) {
        return node.getOutgoing().stream().map(SequenceFlow::getTarget).toList();
    }

    private static boolean isAgain(SequenceFlow flow) {
        return isAgain(DiagramGraph.condition(flow));
    }

    /** Whether the condition leads into a later round of a phase. */
    static boolean isAgain(String condition) {
        return condition.matches("\\$\\{" + AGAIN + " > 1}");
    }

    private static boolean isPhase(FlowNode node) {
        return node instanceof CallActivity call
                && String.valueOf(call.getCalledElement()).startsWith(PHASE);
    }

    private static boolean isCouncil(FlowNode node) {
        return calls(node, COUNCIL);
    }

    private static boolean calls(FlowNode node, String process) {
        return node instanceof CallActivity call && process.equals(call.getCalledElement());
    }

    private void refuse(@org.jspecify.annotations.Nullable FlowNode node, String key, Object... arguments) {
        faults.add(ModelFault.error(file, node == null ? "" : node.getId(), key, arguments));
    }
}
