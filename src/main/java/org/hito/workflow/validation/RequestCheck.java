package org.hito.workflow.validation;

import java.util.List;
import java.util.Set;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.springframework.util.StringUtils;

/**
 * Validates the BPMN model of a request (a chamber-defined process that users start with a form). It also reports other
 * processes that use features reserved for requests.
 */
final class RequestCheck {

    private final String file;
    private final Set<String> shippedFiles;
    private final List<ModelFault> faults;

    RequestCheck(String file, Set<String> shippedFiles, List<ModelFault> faults) {
        this.file = file;
        this.shippedFiles = shippedFiles;
        this.faults = faults;
    }

    void check(BpmnModelInstance model) {
        RequestModel request = RequestModel.of(model).orElse(null);
        FlowIndex index = new FlowIndex(model);
        if (request == null) {
            otherProcess(model, index);
            return;
        }
        starters(request.starters());
        if (request.form().isEmpty()) {
            index.starts(FlowIndex.PROCESS).forEach(it -> reject(it, "request-form"));
        }
        index.nodes().forEach(it -> element(index, it));
    }

    private void otherProcess(BpmnModelInstance model, FlowIndex index) {
        for (Process process : model.getModelElementsByType(Process.class)) {
            if (StringUtils.hasText(process.getCamundaCandidateStarterGroups())) {
                faults.add(ModelFault.warning(file, process.getId(), "not-a-request"));
            }
        }
        for (FlowIndex.Node node : index.nodes()) {
            if (RequestModel.isVote(node.element())) {
                reject(node.id(), "vote-outside-request", RequestModel.VOTE);
            } else if (RequestModel.terminates(node.element())) {
                faults.add(ModelFault.warning(file, node.id(), "terminate"));
            } else if (hasStartForm(node)) {
                faults.add(ModelFault.warning(file, node.id(), "not-a-request"));
            }
        }
    }

    private void starters(List<String> starters) {
        List<String> groups = starters.stream()
                .filter(it -> !RequestModel.STARTER_ROLES.contains(it))
                .toList();
        if (groups.stream().anyMatch(TaskAssignment.ROLES::contains)) {
            reject(ModelFiles.id(file), "request-starters", String.join(", ", RequestModel.STARTER_ROLES));
        } else {
            AssignmentCheck.checkGroups(file, ModelFiles.id(file), groups, faults);
        }
    }

    private void element(FlowIndex index, FlowIndex.Node node) {
        FlowNode element = node.element();
        boolean topLevel = node.scope().equals(FlowIndex.PROCESS);
        if (RequestModel.isVote(element)) {
            vote(index, (CallActivity) element);
        } else if (element instanceof CallActivity) {
            reject(node.id(), "request-call", RequestModel.VOTE);
        } else if (isHitos(element)) {
            reject(node.id(), "request-standard-step");
        } else if (node.isOutcome() && !StringUtils.hasText(element.getName()) && hasSeveralEnds(index)) {
            reject(node.id(), "request-outcome");
        } else if (RequestModel.terminates(element) && !topLevel) {
            faults.add(ModelFault.warning(file, node.id(), "terminate"));
        } else if (topLevel && !index.sideTasks(node).isEmpty()) {
            reject(node.id(), "request-side-task");
        } else if (hasStartForm(node) && !topLevel) {
            faults.add(ModelFault.warning(file, node.id(), "not-a-request"));
        }
    }

    private void vote(FlowIndex index, CallActivity call) {
        if (!StringUtils.hasText(call.getName())) {
            reject(call.getId(), "vote-question");
        }
        if (call.getLoopCharacteristics() != null
                || StandardSteps.extensions(call).anyMatch(it -> !(it instanceof CamundaProperties))) {
            reject(call.getId(), "vote-mapping", RequestModel.APPROVED);
        }
        index.triggers(call.getId()).stream()
                .filter(FlowIndex.Trigger::interrupting)
                .forEach(it -> reject(it.event(), "vote-interrupted"));
    }

    private boolean isHitos(FlowNode node) {
        String behaviour = StandardSteps.behaviour(node);
        String form = "/" + ModelFiles.formRef(node) + ".form";
        return behaviour.startsWith("${") && !behaviour.equals(Vocabulary.REMINDER)
                || !node.getChildElementsByType(MessageEventDefinition.class).isEmpty()
                || shippedFiles.stream().anyMatch(it -> it.endsWith(form));
    }

    private static boolean hasSeveralEnds(FlowIndex index) {
        return index.nodes().stream()
                        .filter(it -> it.element() instanceof EndEvent)
                        .count()
                > 1;
    }

    private static boolean hasStartForm(FlowIndex.Node node) {
        return node.element() instanceof StartEvent
                && !ModelFiles.formRef(node.element()).isEmpty();
    }

    private void reject(String element, String key, Object... arguments) {
        faults.add(ModelFault.error(file, element, key, arguments));
    }
}
