package org.hito.creation.progress;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.task.step.DailyReminderLimit;
import org.hito.workflow.task.step.PlannedTask;
import org.hito.workflow.teamwork.Colleagues;
import org.hito.workflow.teamwork.StepTodos;
import org.hito.workflow.teamwork.StepWorker;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;

/** The director reminds the colleague who has a step, in Hito and by mail. */
@CommandRoute(
        name = "remind-of-step",
        summary = "Remind the colleague who has a step of a phase, at most once a day; for the director",
        page = "/initiatives/{id}/steps/{step}/remind",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "phase.reminded")
class RemindOfStep implements ButtonCommand<TeamStep, None> {

    private final InitiativeAccess access;
    private final StepTodos todos;
    private final Colleagues colleagues;
    private final DailyReminderLimit limit;
    private final InAppNotifications notifications;
    private final Models models;
    private final AuditLog auditLog;

    RemindOfStep(
            InitiativeAccess access,
            StepTodos todos,
            Colleagues colleagues,
            DailyReminderLimit limit,
            InAppNotifications notifications,
            Models models,
            AuditLog auditLog) {
        this.access = access;
        this.todos = todos;
        this.colleagues = colleagues;
        this.limit = limit;
        this.notifications = notifications;
        this.models = models;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(TeamStep step) {
        return access.permission(step.initiative(), TeamRole.DIRECTOR);
    }

    @Override
    public Permission precondition(TeamStep step) {
        Permission waits = step.assignable()
                .unless(recipient(step).isEmpty(), () -> new StateConflict("problem.step.nobody-to-remind"));
        return waits.isGranted() ? limit.permission(reminders(step)) : waits;
    }

    private static ChangeLog reminders(TeamStep step) {
        return ChangeLog.ofInitiative(step.initiative().id(), WorkflowAuditEvents.TASK_STEP_REMINDED)
                .about(step.step().form());
    }

    @Override
    public None execute(TeamStep step) {
        UUID initiative = step.initiative().id();
        StepWorker to = recipient(step).orElseThrow();
        PlannedTask planned = step.step().planned();
        notifications.withdraw(WorkflowAuditEvents.TASK_STEP_REMINDED, initiative, Map.of("path", to.path()));
        colleagues.send(
                WorkflowAuditEvents.TASK_STEP_REMINDED,
                initiative,
                Set.of(to.person()),
                () -> models.labelIn(planned.definition(), planned.element(), LocaleContextHolder.getLocale()),
                to.path());
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), WorkflowAuditEvents.TASK_STEP_REMINDED)
                .with("form", step.step().form())
                .with("title", step.title())
                .with("person", to.person().toString()));
        return None.NONE;
    }

    /** The colleague for whom the step waits. Never the reader. */
    private Optional<StepWorker> recipient(TeamStep step) {
        UUID initiative = step.initiative().id();
        return StepWorker.of(
                        step.step().open(), todos.in(initiative).get(step.step().form()))
                .filter(to -> !to.person().equals(step.reader()))
                .filter(to -> colleagues.of(initiative).stream()
                        .anyMatch(it -> it.id().equals(to.person())));
    }
}
