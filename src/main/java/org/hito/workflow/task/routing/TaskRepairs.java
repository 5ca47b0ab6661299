package org.hito.workflow.task.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskHolders;
import org.hito.workflow.task.TaskQueries;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskSubmitted;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.UnavailableTasks;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/**
 * Lets an administrator repair an open task that has failed with an incident, for example by retrying or reassigning it.
 * Callers check the permission and the kind of step.
 */
@Component
public class TaskRepairs {

    private final TaskTable table;
    private final TaskProjection projection;
    private final TaskRouter router;
    private final UnavailableTasks unavailable;
    private final Processes processes;
    private final ApplicationEventPublisher events;
    private final TaskQueries queries;
    private final TaskHolders taskHolders;

    TaskRepairs(
            TaskTable table,
            TaskProjection projection,
            TaskRouter router,
            UnavailableTasks unavailable,
            Processes processes,
            ApplicationEventPublisher events,
            TaskQueries queries,
            TaskHolders taskHolders) {
        this.table = table;
        this.projection = projection;
        this.router = router;
        this.unavailable = unavailable;
        this.processes = processes;
        this.events = events;
        this.queries = queries;
        this.taskHolders = taskHolders;
    }

    public Optional<TaskRow> findOpen(String id) {
        return queries.withIds(List.of(id)).stream()
                .filter(it -> it.state() == TaskRow.State.OPEN)
                .findFirst();
    }

    public boolean lacksForm(TaskRow task) {
        return unavailable.lacksForm(task);
    }

    /** Notifies the holders again. A ballot gets no notification, because it would single out the member whose vote failed. */
    public void retry(TaskRow task) {
        lock(task);
        if (task.seat() == null) {
            projection.announce(task, taskHolders.audiences(List.of(task.id())).getOrDefault(task.id(), List.of()));
        }
    }

    /** Nobody reviews a request that they wrote, or does two steps that need different people. */
    public boolean mayHold(TaskRow task, UUID person) {
        return !router.excluded(
                        task.processDefinition(), task.element(), task.form(), task.businessKey(), router.scope(task))
                .contains(person);
    }

    /** The person keeps the task through changes of groups and migrations, for as long as their account is open. */
    public void reassign(TaskRow task, UUID person) {
        lock(task);
        taskHolders.reassignTo(task.id(), person);
        projection.refresh(task.id());
    }

    /** Moves the process on without any answer. */
    public void skip(TaskRow task) {
        lock(task);
        table.cancel(task.id());
        events.publishEvent(new TaskSubmitted(task));
        processes.completeTask(task.id(), Map.of());
    }

    private void lock(TaskRow task) {
        if (table.lockOpen(task.id()).isEmpty()) {
            throw StateConflict.harmless("problem.task-done");
        }
    }
}
