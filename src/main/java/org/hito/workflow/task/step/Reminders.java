package org.hito.workflow.task.step;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.TaskCaptions;
import org.hito.workflow.task.TaskHolders;
import org.hito.workflow.task.TaskQueries;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.task.routing.TaskRouter;
import org.hito.workflow.validation.ReminderTask;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Sends the reminders that a chamber has added to its BPMN models as service tasks. */
@Component
public class Reminders {

    private final TaskTable table;
    private final TaskRouter router;
    private final TaskCaptions captions;
    private final Models models;
    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final TaskQueries queries;
    private final TaskHolders taskHolders;

    Reminders(
            TaskTable table,
            TaskRouter router,
            TaskCaptions captions,
            Models models,
            Initiatives initiatives,
            InAppNotifications inAppNotifications,
            AuditLog auditLog,
            ApplicationEventPublisher events,
            TaskQueries queries,
            TaskHolders taskHolders) {
        this.table = table;
        this.router = router;
        this.captions = captions;
        this.models = models;
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.events = events;
        this.queries = queries;
        this.taskHolders = taskHolders;
    }

    /** Sends a standard reminder if the current service task {@linkplain ReminderTask#borrowsDelegate borrows its delegate}. */
    public boolean sendIfBorrowed(DelegateExecution execution) {
        boolean borrowed = ReminderTask.borrowsDelegate((ServiceTask) execution.getBpmnModelElementInstance());
        if (borrowed) {
            send(execution);
        }
        return borrowed;
    }

    /** Runs the current service task as a reminder. Nothing is sent while the initiative is on hold. */
    public void send(DelegateExecution execution) {
        String process = ((ExecutionEntity) execution).getProcessDefinition().getKey();
        String definition = execution.getProcessDefinitionId();
        String element = execution.getCurrentActivityId();
        ExecutionEntity owner = TaskRouter.owner((ExecutionEntity) execution);
        String ownerProcess = owner.getProcessDefinition().getKey();
        TaskScope scope = router.module(ownerProcess).scope(ownerProcess, owner.getProcessBusinessKey());
        UUID initiative = scope.initiative();
        if (initiative == null || initiatives.status(initiative) == InitiativeStatus.ON_HOLD) {
            return;
        }
        ReminderTask reminder = ReminderTask.of((ServiceTask) execution.getBpmnModelElementInstance());
        List<TaskRow> open = queries.openOf(owner.getProcessBusinessKey(), null).stream()
                .filter(it ->
                        reminder.userTasks().isEmpty() || reminder.userTasks().contains(it.element()))
                .toList();
        if (reminder.recipients().isEmpty() && !open.isEmpty()) {
            Map<String, List<String>> audiences =
                    taskHolders.audiences(open.stream().map(TaskRow::id).toList());
            for (TaskRow task : open) {
                Set<UUID> holders = task.assignee() == null
                        ? router.holders(audiences.getOrDefault(task.id(), List.of()))
                        : Set.of(task.assignee());
                deliver(new ReminderSent(definition, element, initiative, task.id(), holders, "/tasks/" + task.id()));
            }
        } else {
            String task = open.size() == 1 ? open.get(0).id() : null;
            // Members of a group may not be allowed to open the initiative.
            boolean insiders = TaskAssignment.rolesIn("initiative-lifecycle").containsAll(reminder.recipients());
            deliver(new ReminderSent(
                    definition,
                    element,
                    initiative,
                    task,
                    recipients(reminder, scope),
                    insiders ? "/initiatives/" + initiative : "/inbox"));
        }
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), WorkflowAuditEvents.TASK_REMINDER_SENT)
                .with("process", process)
                .with("element", element)
                .reference(process + ":" + models.version(definition)));
    }

    private Set<UUID> recipients(ReminderTask reminder, TaskScope scope) {
        Set<UUID> named = router.holders(router.keys(reminder.recipients(), scope));
        return named.isEmpty() ? router.holders(TaskRouter.fallback(scope).audience()) : named;
    }

    /** A repeated reminder replaces its earlier notification. */
    private void deliver(ReminderSent reminder) {
        Map<String, String> args = Map.of(
                "subject", subject(reminder.initiative(), reminder.task()),
                "text", text(reminder.definition(), reminder.element()),
                "element", reminder.element(),
                "path", reminder.path());
        inAppNotifications.withdraw(WorkflowAuditEvents.TASK_REMINDER_SENT, reminder.initiative(), args);
        inAppNotifications.put(
                reminder.recipients().stream()
                        .map(it -> Audience.key(Audience.NAMED, it))
                        .toList(),
                WorkflowAuditEvents.TASK_REMINDER_SENT,
                Map.copyOf(args),
                reminder.initiative());
        events.publishEvent(reminder);
    }

    /** The reminder task's documentation, or else its name, in the current language. */
    public String text(String definition, String element) {
        Locale locale = LocaleContextHolder.getLocale();
        String text = models.documentation(definition, element, locale);
        return text.isEmpty()
                ? models.stepsOf(definition, locale).stream()
                        .filter(it -> it.id().equals(element))
                        .map(Models.Step::name)
                        .findFirst()
                        .orElse(element)
                : text;
    }

    /** The task's name with its project and initiative, or else the initiative's name. */
    public String subject(UUID initiative, @Nullable String task) {
        return task == null
                ? initiatives.get(initiative).name()
                : captions.named(List.of(task), it -> it).getOrDefault(task, "");
    }

    public boolean isOpen(String task) {
        return table.find(task)
                .filter(it -> it.row().state() == TaskRow.State.OPEN)
                .isPresent();
    }
}
