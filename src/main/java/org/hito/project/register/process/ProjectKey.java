package org.hito.project.register.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.workflow.task.TaskFacts;

/** The project of a token or a task: the business key of all its models. */
public final class ProjectKey {

    private ProjectKey() {}

    public static UUID of(DelegateExecution execution) {
        return UUID.fromString(execution.getProcessBusinessKey());
    }

    public static UUID of(TaskFacts task) {
        return UUID.fromString(task.businessKey());
    }
}
