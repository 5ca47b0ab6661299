package org.hito.workflow.task.step;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskQueries;
import org.springframework.stereotype.Component;

/** Finds the other open tasks that keep a process running in parallel with a given step, or after it. */
@Component
public class SideTasks {

    private final TaskNames names;
    private final TaskQueries queries;

    SideTasks(TaskNames names, TaskQueries queries) {
        this.names = names;
        this.queries = queries;
    }

    /** Those of the business keys whose process is still running although this user task is done. */
    public Set<String> runningPast(String element, Collection<String> businessKeys) {
        return businessKeys.isEmpty() ? Set.of() : queries.businessKeysPastStep(element, businessKeys);
    }

    /** The names of the other open tasks of a process, and of the chamber's processes that it has called. */
    public List<String> otherOpenNames(String element, String process, String businessKey) {
        return queries.openOf(businessKey, null).stream()
                .filter(it -> it.partOf().equals(process) && !it.element().equals(element))
                .map(names::of)
                .distinct()
                .sorted()
                .toList();
    }
}
