package org.hito.workflow.validation;

import java.util.Collection;
import java.util.List;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.IntermediateThrowEvent;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;

/** Checks that each throwing link event in a BPMN model has exactly one matching catch event. */
final class LinkCheck {

    private LinkCheck() {}

    /** @param drawn the model before it is {@linkplain ConnectedModel connected} */
    static void check(String file, BpmnModelInstance drawn, List<ModelFault> faults) {
        Collection<SequenceFlow> flows = drawn.getModelElementsByType(SequenceFlow.class);
        for (FlowNode event : drawn.getModelElementsByType(FlowNode.class)) {
            ConnectedModel.link(event).ifPresent(link -> {
                String unusedEnd = event instanceof IntermediateThrowEvent ? "sourceRef" : "targetRef";
                if (ConnectedModel.linkTargets(event).size() != 1) {
                    faults.add(ModelFault.error(file, event.getId(), "link-target", link));
                } else if (!ConnectedModel.ending(unusedEnd, event, flows).isEmpty()) {
                    faults.add(ModelFault.warning(file, event.getId(), "link-flow"));
                }
            });
        }
    }
}
