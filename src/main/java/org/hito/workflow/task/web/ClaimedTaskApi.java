package org.hito.workflow.task.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.routing.ReleaseClaimedTask;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that shows an initiative's team who has claimed which task. */
@RestController
class ClaimedTaskApi {

    /**
     * @param assignee a username
     * @param may {@code release}, if the user may give the task back to its other holders
     */
    record ClaimedTask(
            String id,
            String name,
            String assignee,
            Instant created,
            @Nullable Instant due,
            List<String> may) {}

    private final TaskOperations tasks;
    private final TaskNames names;
    private final ReleaseClaimedTask release;
    private final InitiativeAccess access;
    private final People people;

    ClaimedTaskApi(
            TaskOperations tasks, TaskNames names, ReleaseClaimedTask release, InitiativeAccess access, People people) {
        this.tasks = tasks;
        this.names = names;
        this.release = release;
        this.access = access;
        this.people = people;
    }

    @GetMapping("/api/initiatives/{id}/claimed-tasks")
    @Operation(summary = "List the open tasks that somebody has claimed, the oldest first; for the team and auditors")
    PageOf<ClaimedTask> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        UUID initiative = Ids.ofInitiative(id);
        access.requireWorkAccess(initiative);
        List<TaskRow> claimed = tasks.openIn(initiative).stream()
                .filter(it -> it.assignee() != null && it.seat() == null)
                .sorted(Comparator.comparing(TaskRow::created).thenComparing(TaskRow::id))
                .toList();
        return PageOf.of(claimed, after, PageLimit.of(limit), it -> Cursor.of(it.created(), it.id()))
                .with(rows -> rows.stream().map(this::view).toList());
    }

    private ClaimedTask view(TaskRow task) {
        return new ClaimedTask(
                task.id(),
                names.of(task),
                people.find(Objects.requireNonNull(task.assignee()))
                        .map(PersonView::username)
                        .orElse(""),
                task.created(),
                task.due(),
                release.offer(task) == ReleaseClaimedTask.Offer.BUTTON ? List.of("release") : List.of());
    }
}
