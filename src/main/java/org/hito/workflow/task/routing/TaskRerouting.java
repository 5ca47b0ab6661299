package org.hito.workflow.task.routing;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.account.PersonAdded;
import org.hito.initiative.team.DirectorChanged;
import org.hito.initiative.team.TeamChanged;
import org.hito.platform.CurrentUser;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.scheduling.OnTheHour;
import org.hito.workflow.assignment.TaskGroups;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.TaskHolders;
import org.hito.workflow.task.TaskQueries;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskSubmitted;
import org.hito.workflow.task.answer.ReviewerRemovals;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Recalculates who may do open tasks after a user group, an initiative's team, a user account or the answers beside them have changed. */
@Component
class TaskRerouting {

    private final TaskAssignments assignments;
    private final TaskProjection projection;
    private final CurrentUser currentUser;
    private final JobItems items;
    private final TaskQueries queries;
    private final TaskHolders taskHolders;

    TaskRerouting(
            TaskAssignments assignments,
            TaskProjection projection,
            CurrentUser currentUser,
            JobItems items,
            TaskQueries queries,
            TaskHolders taskHolders) {
        this.assignments = assignments;
        this.projection = projection;
        this.currentUser = currentUser;
        this.items = items;
        this.queries = queries;
        this.taskHolders = taskHolders;
    }

    @EventListener
    void on(TaskGroups.Changed group) {
        refresh(task -> assignments
                .of(task.processDefinition(), task.element(), task.form())
                .groups()
                .contains(group.key()));
    }

    /** Whoever has corrected a request, or has done one of two steps for different people, loses the tasks beside it. */
    @EventListener
    void on(TaskSubmitted event) {
        TaskRow done = event.task();
        if (assignments.excludesPeople(done.processDefinition(), done.process())) {
            queries.openOf(done.businessKey(), null).stream()
                    .filter(it -> it.partOf().equals(done.partOf()))
                    .forEach(it -> projection.refresh(it.id()));
        }
    }

    @EventListener(PersonAdded.class)
    void personAdded() {
        refresh(task -> task.routing() == TaskRow.Routing.FALLBACK);
    }

    @EventListener
    void on(TeamChanged change) {
        UUID by = currentUser.get().person();
        ReviewerRemovals.Removal removal =
                change.joined() || by == null ? null : new ReviewerRemovals.Removal(change.role(), by);
        queries.routed().stream()
                .filter(it -> change.initiative().equals(it.initiative()))
                .forEach(it -> projection.refresh(it.id(), removal));
    }

    @EventListener
    void on(DirectorChanged change) {
        refresh(task -> change.initiative().equals(task.initiative()));
    }

    /**
     * Skips the tasks that name only other people. They include the reviews that the person has just lost by leaving a team. Another
     * refresh would give those to the director, because {@link ReviewerRemovals} finds the removal only after the commit.
     */
    @EventListener
    void on(PeopleRegister.AccessClosed closed) {
        String named = Audience.key(Audience.NAMED, closed.person());
        List<String> routed = queries.routed().stream().map(TaskRow::id).toList();
        Map<String, List<String>> audiences = taskHolders.audiences(routed);
        routed.stream()
                .filter(task -> audiences.getOrDefault(task, List.of()).stream()
                        .anyMatch(key -> key.equals(named) || !key.startsWith(Audience.NAMED)))
                .forEach(projection::refresh);
    }

    /** The hourly run covers changes that publish no event, such as a reopened account. */
    @OnTheHour
    void refreshAll() {
        items.forEach(
                "task-holders",
                queries.routed(),
                it -> new JobItem(it.id(), it.initiative()),
                it -> projection.refresh(it.id()));
    }

    private void refresh(Predicate<TaskRow> affected) {
        queries.routed().stream().filter(affected).map(TaskRow::id).forEach(projection::refresh);
    }
}
