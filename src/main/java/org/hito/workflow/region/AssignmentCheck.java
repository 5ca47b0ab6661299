package org.hito.workflow.region;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/** Checks who each user task is for. */
public final class AssignmentCheck {

    private AssignmentCheck() {}

    static void check(String file, BpmnModelInstance model, Vocabulary vocabulary, List<ModelFault> faults) {
        for (UserTask task : model.getModelElementsByType(UserTask.class)) {
            
            if (TaskAssignment.of(task).candidates().isEmpty()) {
                faults.add(ModelFault.error(file, task.getId(), "unassigned", String.join(", ", new TreeSet<>(vocabulary.roles()))));
            }
        }
    }

    /** Notices about groups and people that are not available. They need the database, so they are not part of the main check. */
    public static List<ModelFault> unavailable(Map<String, byte[]> files, Predicate<String> groupExists, Predicate<String> personExists) {
        List<ModelFault> notices = new ArrayList<>();
        files.forEach((file, content) -> {
            BpmnModelInstance model = file.endsWith(".bpmn") ? ProcessCheck.read(file, content, new ArrayList<>()) : null;
            if (model == null) {
                return;
            }
            BiConsumer<String, List<String>> checkGroups = (element, names) -> names.stream()
                    .filter(it -> !TaskAssignment.ROLES.contains(it) && !groupExists.test(it))
                    .forEach(it -> notices.add(ModelFault.notice(file, element, "group-unknown", it)));
            for (UserTask task : model.getModelElementsByType(UserTask.class)) {
                TaskAssignment assignment = TaskAssignment.of(task);
                if (assignment.person().isEmpty()) {
                    checkGroups.accept(task.getId(), assignment.groups());
                } else if (!personExists.test(assignment.person())) {
                    notices.add(ModelFault.notice(file, task.getId(), "person-unknown", assignment.person()));
                }
            }
            model.getModelElementsByType(ServiceTask.class).forEach(it -> checkGroups.accept(it.getId(), ReminderTask.of(it).recipients()));
        });
        return notices;
    }
}
