package org.hito.workflow.region;

import java.io.ByteArrayInputStream;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;

/** The elements of a shipped model that the check does not let a chamber remove. */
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
