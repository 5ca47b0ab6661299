package org.hito.admin.retention;
import io.swagger.v3.oas.annotations.media.Schema;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.platform.NotFound;
import org.hito.workflow.task.InboxTasks;
import org.hito.workflow.task.TaskNames;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Lists the tasks that only one person can do, for the administrator who closes that account. It omits the tasks' subjects,
 * which administrators may not see.
 */
@Component("leftBehind")
public class LeftBehind {

    private static final int MOST = 30;

    /** @param due the due date, or null */
    @Schema(name = "Waiting")
    public record Waiting(String name, @Nullable Instant due) {}

    private final InboxTasks tasks;
    private final TaskNames names;
    private final People people;

    LeftBehind(InboxTasks tasks, TaskNames names, People people) {
        this.tasks = tasks;
        this.names = names;
        this.people = people;
    }

    /** The first tasks, by due date. */
    public List<Waiting> by(UUID person) {
        KeepingOverview.reader(people);
        UUID known = people.find(person)
                .orElseThrow(() -> new NotFound("problem.person-not-found"))
                .id();
        return tasks.onlyFor(known, MOST).stream()
                .map(it -> new Waiting(names.of(it), it.due()))
                .toList();
    }
}
