package org.hito.admin.retention;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskOperations;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Lists the open tasks that only a given person can do, for the administrator who is about to close that person's
 * account. It gives only each task's name and due date, because administrators may not see what a task is about.
 */
@Component("soleAssigneeTasks")
public class SoleAssigneeTasks {

    private static final int MOST = 30;

    /** @param due the due date, or null */
    @Schema(name = "Waiting")
    public record WaitingTask(String name, @Nullable Instant due) {}

    private final TaskOperations tasks;
    private final TaskNames names;
    private final People people;

    SoleAssigneeTasks(TaskOperations tasks, TaskNames names, People people) {
        this.tasks = tasks;
        this.names = names;
        this.people = people;
    }

    /** The first tasks, by due date. */
    public List<WaitingTask> by(UUID person) {
        people.oversight().require();
        UUID known = people.find(person)
                .orElseThrow(() -> new NotFound("problem.person-not-found"))
                .id();
        return tasks.onlyFor(known, MOST).stream()
                .map(it -> new WaitingTask(names.of(it), it.due()))
                .toList();
    }
}
