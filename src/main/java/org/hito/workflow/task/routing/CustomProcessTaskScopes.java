package org.hito.workflow.task.routing;

import java.util.List;
import java.util.Set;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;

/**
 * Supplies the {@link TaskScope} of a task in a chamber-defined process. No module knows such a process by its id, so it
 * delegates to the module that recognises the business key.
 */
record CustomProcessTaskScopes(List<TaskScopes> modules) implements TaskScopes {

    @Override
    public Set<String> processes() {
        return Set.of();
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        return module(process, businessKey).scope(process, businessKey);
    }

    @Override
    public String partOf(String process, String businessKey) {
        return module(process, businessKey).partOf(process, businessKey);
    }

    private TaskScopes module(String process, String businessKey) {
        return modules.stream()
                .filter(it -> it.handlesOwnProcess(businessKey))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No module handles the tasks of process " + process));
    }
}
