package org.hito.workflow.task.routing;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.InputChecks;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskHolders;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.TaskRecords;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Assigns a task to a colleague who may also do it. The task must be unclaimed or the current user's own. The set of
 * people who may do it stays the same.
 */
@Component
public class HandOverTask {

    /** A person who may do the task. */
    @Schema(name = "TaskColleague")
    public record Colleague(String username, String name) {}

    private final MyTasks myTasks;
    private final TaskTable table;
    private final TaskRouter router;
    private final TaskNames names;
    private final People people;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final InputChecks checks;
    private final TaskHolders taskHolders;

    HandOverTask(
            MyTasks myTasks,
            TaskTable table,
            TaskRouter router,
            TaskNames names,
            People people,
            InAppNotifications inAppNotifications,
            AuditLog auditLog,
            ApplicationEventPublisher events,
            InputChecks checks,
            TaskHolders taskHolders) {
        this.myTasks = myTasks;
        this.table = table;
        this.router = router;
        this.names = names;
        this.people = people;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.events = events;
        this.checks = checks;
        this.taskHolders = taskHolders;
    }

    /** Those to whom the current user may give the task, by name. */
    @Transactional(readOnly = true)
    public List<Colleague> colleagues(String id) {
        return candidates(myTasks.load(id)).stream()
                .map(it -> new Colleague(it.username(), it.displayName()))
                .sorted(Comparator.comparing(Colleague::name))
                .toList();
    }

    @Transactional
    public void execute(String id, @Nullable String username) {
        table.lockOpen(id);
        LoadedTask task = myTasks.load(id);
        Optional<PersonView> chosen = candidates(task).stream()
                .filter(it -> it.username().equals(username))
                .findFirst();
        if (chosen.isEmpty()) {
            String code = username == null || username.isBlank() ? "required" : "option";
            checks.reject("hand-over-task", List.of(FieldError.of("person", code)));
        }
        UUID colleague = chosen.orElseThrow().id();
        taskHolders.release(id, people.current().id());
        taskHolders.claim(id, colleague);
        auditLog.record(TaskRecords.entry(task.row(), WorkflowAuditEvents.TASK_HANDED_OVER)
                .with("person", colleague.toString()));
        notify(task.row(), colleague);
    }

    private Collection<PersonView> candidates(LoadedTask task) {
        TaskRow row = task.row();
        UUID self = people.current().id();
        Permission.granted()
                .unless(row.state() != TaskRow.State.OPEN, () -> StateConflict.harmless("problem.task-done"))
                .unless(row.held(), () -> new StateConflict("problem.initiative-is.ON_HOLD"))
                .unless(
                        row.assignee() != null && !self.equals(row.assignee()),
                        () -> new StateConflict("problem.task-taken"))
                .require();
        if (task.personal()) {
            return List.of();
        }
        return people.all(router.holders(task.audience())).values().stream()
                .filter(it -> !it.id().equals(self) && !it.service())
                .toList();
    }

    private void notify(TaskRow row, UUID colleague) {
        List<String> recipient = List.of(Audience.key(Audience.NAMED, colleague));
        inAppNotifications.put(
                recipient,
                WorkflowAuditEvents.TASK_HANDED_OVER,
                Map.of("sender", people.current().displayName(), "title", names.of(row), "path", "/tasks/" + row.id()),
                row.initiative());
        events.publishEvent(new TaskHandedOver(
                new TaskOpened(
                        row.id(),
                        row.process(),
                        row.processInstance(),
                        row.element(),
                        row.initiative(),
                        null,
                        recipient),
                colleague));
    }
}
