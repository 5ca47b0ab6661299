package org.hito.workflow.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/**
 * Validates the BPMN call activities that call a chamber-defined process. They must not call a request (a process that
 * users start with a form). They need no variable mappings to share form answers, because Hito passes the business key.
 */
final class CustomCallActivityCheck {

    private CustomCallActivityCheck() {}

    static void check(String file, BpmnModelInstance model, Map<String, byte[]> all, List<ModelFault> faults) {
        for (CallActivity call : model.getModelElementsByType(CallActivity.class)) {
            ModelFiles.process(StandardSteps.behaviour(call), all)
                    .filter(it -> TaskAssignment.isOwn(ModelFiles.id(it)))
                    .map(it -> ProcessCheck.read(it, Objects.requireNonNull(all.get(it)), new ArrayList<>()))
                    .ifPresent(called -> {
                        if (RequestModel.of(called).isPresent()) {
                            faults.add(ModelFault.error(file, call.getId(), "call-request"));
                        } else if (!ModelFiles.withForms(called).isEmpty()
                                && !StandardSteps.extensions(call).allMatch(CustomCallActivityCheck::isImplied)) {
                            faults.add(ModelFault.error(file, call.getId(), "call-mapping"));
                        }
                    });
        }
    }

    private static boolean isImplied(ModelElementInstance extension) {
        return extension instanceof CamundaProperties
                || extension instanceof CamundaIn in
                        && (Expressions.BUSINESS_KEY
                                        .matcher(Objects.toString(in.getCamundaBusinessKey(), ""))
                                        .matches()
                                || "initiativeId".equals(in.getCamundaSource())
                                        && "initiativeId".equals(in.getCamundaTarget()));
    }
}
