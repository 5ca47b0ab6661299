package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Message;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/** Checks that a chamber's BPMN process is one that Hito can run and users can follow. */
final class ProcessCheck {

    private static final String CAMUNDA = "http://camunda.org/schema/1.0/bpmn";

    /** A placeholder for the form of whichever step is repeated. */
    private static final String ANY_FORM = "${stepForm}";

    private final String file;
    private final Vocabulary vocabulary;
    private final Predicate<String> exists;
    private final List<ModelFault> faults;

    /** @param exists whether the region or Hito has a file of that name */
    ProcessCheck(String file, Vocabulary vocabulary, Predicate<String> exists, List<ModelFault> faults) {
        this.file = file;
        this.vocabulary = vocabulary;
        this.exists = exists;
        this.faults = faults;
    }

    /** Returns the model, or null if it cannot be parsed. */
    static @Nullable BpmnModelInstance read(String file, byte[] content, List<ModelFault> faults) {
        try {
            return Bpmn.readModelFromStream(new ByteArrayInputStream(content));
        } catch (RuntimeException unreadable) {
            Throwable cause = unreadable.getCause() == null ? unreadable : unreadable.getCause();
            faults.add(ModelFault.error(file, "", "bpmn-unreadable", String.valueOf(cause.getMessage())));
            return null;
        }
    }

    /** @param drawn the model before it is {@linkplain ConnectedModel connected} */
    void check(BpmnModelInstance drawn, BpmnModelInstance model, CustomVariables own) {
        process(model);
        Set<String> readable = new HashSet<>(own.names());
        readable.addAll(own.unreadAnswers());
        // MemberStepCheck explains what is wrong with these.
        CustomVariables.namesInConditions(model).stream()
                .filter(it -> MemberCondition.of(it).isPresent())
                .forEach(readable::add);
        RequestModel.of(model).ifPresent(it -> readable.addAll(List.of(RequestModel.APPROVED, RequestModel.RETURNED)));
        BpmnAllowList.check(file, drawn, vocabulary, readable, faults);
        ModelFiles.withForms(model).forEach(this::form);
        model.getModelElementsByType(UserTask.class).forEach(this::userTask);
        model.getModelElementsByType(ServiceTask.class).forEach(this::serviceTask);
        model.getModelElementsByType(CallActivity.class).forEach(this::call);

        model.getModelElementsByType(ExclusiveGateway.class).forEach(this::gateway);
        model.getModelElementsByType(FlowNode.class).forEach(this::way);
        AssignmentCheck.check(file, model, faults);
        TimerCheck.check(file, model, vocabulary, faults);
        model.getModelElementsByType(Message.class).forEach(it -> {
            if (!vocabulary.messages().contains(it.getName())) {
                refuse(it, "message", String.valueOf(it.getName()), listed(vocabulary.messages()));
            }
        });
    }

    private void process(BpmnModelInstance model) {
        String id = ModelFiles.id(file);
        List<Process> all = List.copyOf(model.getModelElementsByType(Process.class));
        if (all.size() != 1 || !id.equals(all.get(0).getId())) {
            refuse(null, "process-id", id);
            return;
        }
        List<StartEvent> starts = List.copyOf(all.get(0).getChildElementsByType(StartEvent.class));
        if (starts.size() != 1 || !starts.get(0).getEventDefinitions().isEmpty()) {
            refuse(all.get(0), "start");
        }
        if (!all.get(0).isExecutable()) {
            refuse(all.get(0), "executable");
        }
    }

    private void form(FlowNode task) {
        String place = ModelFiles.formPath(file, task);
        if (!ModelFiles.formRef(task).equals(ANY_FORM) && !exists.test(place)) {
            refuse(task, "form-missing", place);
        }
        if (attribute(task, "formRefBinding").equals("version")) {
            refuse(task, "form-binding");
        }
    }

    private void userTask(UserTask task) {
        if (task.getDocumentations().stream().allMatch(it -> it.getTextContent().isBlank())) {
            faults.add(ModelFault.notice(file, task.getId(), "help-missing"));
        }
    }

    private void serviceTask(ServiceTask task) {
        String called = attribute(task, "delegateExpression");
        if (called.isEmpty() && attribute(task, "type").equals("external")) {
            return;
        }
        if (!vocabulary.expressions().contains(called) || !called.endsWith("Delegate}")) {
            refuse(task, "delegate", called);
        }
    }

    private void call(CallActivity call) {
        if (RequestModel.isVote(call)) {
            return;
        }
        String called = String.valueOf(call.getCalledElement());
        String last = "/" + called + ".bpmn";
        if (!exists.test(last)) {
            refuse(call, "call-unknown", called);
        }
        boolean keyed = call.getExtensionElements() != null
                && call.getExtensionElements().getElements().stream()
                        .anyMatch(it -> it.getAttributeValue("businessKey") != null);
        if (!keyed && !TaskAssignment.isOwn(called)) {
            refuse(call, "business-key");
        }
    }

    private void gateway(ExclusiveGateway gateway) {
        if (gateway.getOutgoing().size() < 2) {
            return;
        }
        for (SequenceFlow flow : gateway.getOutgoing()) {
            if (flow.equals(gateway.getDefault())
                    != DiagramGraph.condition(flow).isEmpty()) {
                refuse(flow, "gateway-flows");
            }
        }
    }

    private void way(FlowNode node) {
        boolean ends =
                node instanceof EndEvent || node.getElementType().getTypeName().equals("subProcess");
        boolean begins =
                node.getElementType().getTypeName().matches("startEvent|subProcess") || node instanceof BoundaryEvent;
        if (node.getOutgoing().isEmpty() && !ends) {
            refuse(node, "no-outgoing");
        }
        if (node.getIncoming().isEmpty() && !begins) {
            refuse(node, "unreachable");
        }
    }

    private static String attribute(ModelElementInstance element, String name) {
        String value = element.getAttributeValueNs(CAMUNDA, name);
        return value == null ? "" : value;
    }

    private static String listed(Set<String> names) {
        return String.join(", ", new TreeSet<>(names));
    }

    private void refuse(@Nullable ModelElementInstance element, String key, Object... arguments) {
        String id = element == null ? null : element.getAttributeValue("id");
        faults.add(ModelFault.error(file, id == null ? "" : id, key, arguments));
    }
}
