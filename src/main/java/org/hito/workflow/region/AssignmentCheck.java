package org.hito.workflow.region;

import java.util.List;
import java.util.TreeSet;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/** Checks who each user task is for. */
final class AssignmentCheck {

    private AssignmentCheck() {}

    static void check(String file, BpmnModelInstance model, Vocabulary vocabulary, List<ModelFault> faults) {
        for (UserTask task : model.getModelElementsByType(UserTask.class)) {
            List<String> groups = task.getCamundaCandidateGroupsList();
            if (groups.isEmpty() || !vocabulary.roles().containsAll(groups)) {
                faults.add(ModelFault.error(file, task.getId(), "unassigned", String.join(", ", new TreeSet<>(vocabulary.roles()))));
            }
        }
    }
}
