package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;

/** Lists the elements of a standard BPMN model that a chamber may not remove when it customises the model. */
public final class ProtectedElements {

    private ProtectedElements() {}

    /** The element ids; none for a file that is not shipped. */
    public static Set<String> of(String file, Map<String, byte[]> shipped) {
        byte[] content = shipped.get(file);
        if (content == null) {
            return Set.of();
        }
        BpmnModelInstance model = Bpmn.readModelFromStream(new ByteArrayInputStream(content));
        return new StandardSteps(file, model, shipped.keySet())
                .in(new FlowIndex(model))
                .keySet();
    }
}
