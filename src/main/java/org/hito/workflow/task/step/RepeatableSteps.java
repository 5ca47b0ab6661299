package org.hito.workflow.task.step;

import java.util.List;
import java.util.Set;
import org.hito.form.FormOption;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.TaskTable;
import org.springframework.stereotype.Component;

/**
 * Filters a list of steps down to those that a running process can reopen. A step that was done earlier may be missing from
 * the model version that now applies.
 */
@Component
public class RepeatableSteps {

    private final TaskTable table;
    private final TaskAssignments assignments;
    private final DeployedForms forms;

    RepeatableSteps(TaskTable table, TaskAssignments assignments, DeployedForms forms) {
        this.table = table;
        this.assignments = assignments;
        this.forms = forms;
    }

    /** Keeps the steps that the task's own model draws as a single task, with a form that its release has. */
    public List<FormOption> among(List<FormOption> steps, TaskFacts task) {
        return among(steps, table.find(task.id()).orElseThrow().row().processDefinition());
    }

    /** The same for a process definition that has no task yet. */
    public List<FormOption> among(List<FormOption> steps, String definition) {
        Set<String> drawn = assignments.singleTaskForms(definition);
        return steps.stream()
                .filter(it -> drawn.contains(it.value()))
                .filter(it -> forms.find(definition, it.value()).isPresent())
                .toList();
    }
}
