package org.hito.workflow.validation;

import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/**
 * Recognises a user task that every member of the assigned group must complete. In BPMN it has the multi-instance
 * marker, with no collection and no cardinality.
 */
public final class MemberStep {

    /** The collection that the engine is given for such a task. No model can use a name with a dot. */
    public static final String COLLECTION = "step.members";

    private MemberStep() {}

    public static boolean is(FlowNode node) {
        return node instanceof UserTask task
                && task.getLoopCharacteristics() instanceof MultiInstanceLoopCharacteristics loop
                && loop.getCamundaCollection() == null
                && loop.getLoopCardinality() == null;
    }
}
