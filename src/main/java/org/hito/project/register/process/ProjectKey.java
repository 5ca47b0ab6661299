package org.hito.project.register.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.workflow.task.TaskFacts;

/** Reads the project id from the business key of a process execution or task. */
public final class ProjectKey {

    private ProjectKey() {}

    public static UUID of(DelegateExecution execution) {
        return UUID.fromString(execution.getProcessBusinessKey());
    }

    public static UUID of(TaskFacts task) {
        return UUID.fromString(task.businessKey());
    }
}
