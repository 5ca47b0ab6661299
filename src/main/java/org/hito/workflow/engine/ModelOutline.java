package org.hito.workflow.engine;

import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.Models.Part;
import org.jspecify.annotations.Nullable;

/** Extracts the elements of a BPMN model without its layout, for comparing versions. */
final class ModelOutline {

    private ModelOutline() {}

    static List<Part> of(BpmnModelInstance model) {
        return model.getModelElementsByType(FlowNode.class).stream()
                .map(it -> new Part(it.getId(), it.getName(), doneBy(it), leadsTo(it), after(it)))
                .toList();
    }

    private static @Nullable String doneBy(FlowNode node) {
        return node instanceof UserTask task ? task.getCamundaCandidateGroups() : null;
    }

    private static @Nullable String leadsTo(FlowNode node) {
        if (node instanceof UserTask task) {
            String form = task.getAttributeValueNs("http://camunda.org/schema/1.0/bpmn", "formRef");
            return form == null ? task.getCamundaFormKey() : form;
        }
        return node instanceof CallActivity call ? call.getCalledElement() : null;
    }

    private static List<String> after(FlowNode node) {
        List<String> before = new ArrayList<>();
        for (SequenceFlow flow : node.getIncoming()) {
            before.add(flow.getSource().getId());
        }
        if (node instanceof BoundaryEvent event) {
            before.add(event.getAttachedTo().getId());
        }
        return before;
    }
}
