package org.hito.workflow.region;

import java.util.List;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;

/** Checks when each timer fires. */
final class TimerCheck {

    private static final String DURATION = "P(\\d+[YMWD])*(T(\\d+[HMS])+)?";

    private TimerCheck() {}

    static void check(String file, BpmnModelInstance model, Vocabulary vocabulary, List<ModelFault> faults) {
        for (TimerEventDefinition timer : model.getModelElementsByType(TimerEventDefinition.class)) {
            String when = timer.getTextContent().strip();
            if (!when.matches(DURATION) && !vocabulary.expressions().contains(when)) {
                faults.add(ModelFault.error(file, timer.getParentElement().getAttributeValue("id"), "timer", when));
            }
        }
    }
}
