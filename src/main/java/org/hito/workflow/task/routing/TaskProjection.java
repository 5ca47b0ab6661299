package org.hito.workflow.task.routing;

import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.delegate.DelegateTask;
import org.camunda.bpm.engine.impl.bpmn.behavior.MultiInstanceActivityBehavior;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.task.Task;
import org.hito.audit.AuditLog;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.engine.TaskWatcher;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.TaskHolders;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.TaskRecords;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.TaskWithdrawn;
import org.hito.workflow.task.UnavailableTasks;
import org.hito.workflow.task.answer.ReviewerRemovals;
import org.hito.workflow.task.routing.TaskRouter.Route;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Keeps Hito's own table of tasks in step with Camunda, in the transaction in which the engine creates, migrates or deletes
 * a task.
 */
@Component
public class TaskProjection implements TaskWatcher {

    private final TaskTable table;
    private final TaskRouter router;
    private final TaskAssignments assignments;
    private final TaskService engineTasks;
    private final WorkingDays days;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final Clock clock;
    private final UnavailableTasks unavailable;
    private final TaskHolders taskHolders;

    TaskProjection(
            TaskTable table,
            TaskRouter router,
            TaskAssignments assignments,
            TaskService engineTasks,
            WorkingDays days,
            AuditLog auditLog,
            ApplicationEventPublisher events,
            Clock clock,
            UnavailableTasks unavailable,
            TaskHolders taskHolders) {
        this.table = table;
        this.router = router;
        this.assignments = assignments;
        this.engineTasks = engineTasks;
        this.days = days;
        this.auditLog = auditLog;
        this.events = events;
        this.clock = clock;
        this.unavailable = unavailable;
        this.taskHolders = taskHolders;
    }

    @Override
    public void deleted(DelegateTask task) {
        table.cancel(task.getId()).ifPresent(it -> events.publishEvent(new TaskWithdrawn(it, Set.of())));
    }

    @Override
    public void created(DelegateTask created) {
        TaskEntity task = (TaskEntity) created;
        task.initializeFormKey();
        ExecutionEntity execution = task.getExecution();
        String process = execution.getProcessDefinition().getKey();
        ExecutionEntity owner = TaskRouter.owner(execution);
        String ownerProcess = owner.getProcessDefinition().getKey();
        String businessKey = owner.getProcessBusinessKey();
        String element = task.getTaskDefinitionKey();
        String form = form(task);
        UUID seat = seat(execution);
        String partOf = router.module(ownerProcess).partOf(ownerProcess, businessKey);
        TaskScope scope = router.module(partOf).scope(partOf, businessKey);
        TaskAssignment assignment = assignments.of(task.getProcessDefinitionId(), element, form);
        Optional<UUID> member = MemberStepPlugin.member(execution);
        Set<UUID> excluded = router.excluded(task.getProcessDefinitionId(), element, form, businessKey, scope);
        Route route = member.flatMap(router::toPerson)
                .orElseGet(() -> router.route(partOf, businessKey, element, seat, assignment, scope, excluded));
        Integer term = term(process, assignment);
        Instant now = clock.instant();
        TaskRow row = new TaskRow(
                task.getId(),
                process,
                task.getProcessDefinitionId(),
                task.getProcessInstanceId(),
                businessKey,
                element,
                form,
                scope.initiative(),
                scope.project(),
                seat,
                null,
                now,
                due(term, now, scope),
                TaskRow.State.OPEN,
                false,
                null,
                null,
                route.routing(),
                term,
                partOf,
                router.module(partOf).nameKey(businessKey, element));
        table.insert(row, route.audience());
        if (execution.getActivity().isMultiInstance()
                && !assignment.hasDynamicForm()
                && TaskAssignment.isExtensible(process)) {
            taskHolders.markPerMember(row.id());
            member.ifPresent(it -> taskHolders.reassignTo(row.id(), it));
        }
        auditLog.record(TaskRecords.entry(row, WorkflowAuditEvents.TASK_CREATED)
                .reference(process + ":" + execution.getProcessDefinition().getVersion()));
        if (route.routing() == TaskRow.Routing.FALLBACK) {
            auditLog.record(TaskRecords.entry(row, WorkflowAuditEvents.TASK_SENT_TO_DIRECTOR));
        }
        announce(row, route.audience());
        unavailable.check(row);
    }

    private static String form(Task task) {
        return task.getCamundaFormRef() == null ? "" : task.getCamundaFormRef().getKey();
    }

    /**
     * Recomputes an open task's definition, element, form, holders and due date from the engine, for example after a migration.
     * People who still hold it keep their claim and their draft, unless the form is another one. Only new holders are notified.
     */
    @Transactional
    public void refresh(String taskId) {
        refresh(taskId, null);
    }

    /** The caller has a transaction. */
    void refresh(String taskId, ReviewerRemovals.@Nullable Removal pending) {
        table.lockOpen(taskId).ifPresent(it -> refresh(it, pending));
    }

    private void refresh(TaskRow before, ReviewerRemovals.@Nullable Removal pending) {
        Task task = engineTasks
                .createTaskQuery()
                .taskId(before.id())
                .initializeFormKeys()
                .singleResult();
        String process = before.process();
        String element = task.getTaskDefinitionKey();
        String form = form(task);
        TaskScope scope = router.scope(before);
        TaskAssignment assignment = assignments.of(task.getProcessDefinitionId(), element, form);
        Set<UUID> excluded = new HashSet<>(
                router.excluded(task.getProcessDefinitionId(), element, form, before.businessKey(), scope, pending));
        if (scope.requester() != null) {
            // Nobody gives a second member's approval of a request.
            excluded.addAll(taskHolders.otherMembers(before.id()));
        }
        Route route = taskHolders
                .reassignedTo(before.id())
                .filter(it -> !excluded.contains(it))
                .flatMap(router::toPerson)
                .orElseGet(() -> router.route(
                        before.partOf(), before.businessKey(), element, before.seat(), assignment, scope, excluded));
        Integer term = term(process, assignment);
        Instant due = Objects.equals(term, before.workingDays()) ? before.due() : due(term, before.created(), scope);
        TaskRow row = new TaskRow(
                before.id(),
                process,
                task.getProcessDefinitionId(),
                before.processInstance(),
                before.businessKey(),
                element,
                form,
                before.initiative(),
                before.project(),
                before.seat(),
                before.assignee(),
                before.created(),
                due,
                before.state(),
                before.held(),
                null,
                null,
                route.routing(),
                term,
                before.partOf(),
                before.nameKey());
        if (!form.equals(before.form())) {
            events.publishEvent(new TaskWithdrawn(before, Set.of()));
        }
        if (!row.equals(before)) {
            table.update(row);
        }
        reassign(row, route.audience());
        unavailable.check(row);
    }

    private void reassign(TaskRow row, List<String> audience) {
        List<String> previous = taskHolders.audiences(List.of(row.id())).getOrDefault(row.id(), List.of());
        if (Set.copyOf(previous).equals(Set.copyOf(audience))) {
            return;
        }
        Set<UUID> holders = router.holders(audience);
        Set<UUID> notified = router.holders(previous);
        events.publishEvent(new TaskWithdrawn(row, holders));
        taskHolders.changeAudience(row.id(), audience, holders, !Collections.disjoint(holders, notified));
        auditLog.record(TaskRecords.entry(
                row,
                row.routing() == TaskRow.Routing.FALLBACK
                        ? WorkflowAuditEvents.TASK_SENT_TO_DIRECTOR
                        : WorkflowAuditEvents.TASK_REASSIGNED));
        List<String> added = holders.stream()
                .filter(it -> !notified.contains(it))
                .map(it -> Audience.key(Audience.NAMED, it))
                .toList();
        if (!added.isEmpty()) {
            announce(row, added);
        }
    }

    /** In the other processes, a rule or a decision sets the due date. */
    private static @Nullable Integer term(String process, TaskAssignment assignment) {
        return TaskAssignment.isExtensible(process) ? assignment.workingDays() : null;
    }

    private @Nullable Instant due(@Nullable Integer term, Instant created, TaskScope scope) {
        return term == null ? scope.due() : days.endOfWorkingDay(term, created);
    }

    void announce(TaskRow row, List<String> audience) {
        events.publishEvent(new TaskOpened(
                row.id(), row.process(), row.processInstance(), row.element(), row.initiative(), row.seat(), audience));
    }

    /** Only a multi-instance task can belong to a seat. Looking for the variable elsewhere would cost a query for each scope. */
    private static @Nullable UUID seat(ExecutionEntity execution) {
        Object seat = execution.getActivity().getFlowScope() instanceof ActivityImpl around
                        && around.getActivityBehavior() instanceof MultiInstanceActivityBehavior
                ? execution.getVariable(TaskRouter.SEAT)
                : null;
        return seat == null ? null : UUID.fromString(seat.toString());
    }
}
