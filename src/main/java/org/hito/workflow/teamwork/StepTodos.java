package org.hito.workflow.teamwork;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditLog;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.StepTargets;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.task.step.StepOwners;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Records who is responsible for a step of a creation phase, as a to-do of that person. Callers check the permission. */
@Component
public class StepTodos implements StepOwners, StepTargets {

    private record OfSteps(Set<UUID> initiatives) {}

    private final TodoTable table;
    private final Colleagues colleagues;
    private final InAppNotifications notifications;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;

    StepTodos(
            TodoTable table,
            Colleagues colleagues,
            InAppNotifications notifications,
            AuditLog auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar) {
        this.table = table;
        this.colleagues = colleagues;
        this.notifications = notifications;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
    }

    /** By the form of their step. */
    public Map<String, Todo> in(UUID initiative) {
        return in(List.of(initiative)).stream()
                .collect(Collectors.toMap(it -> Objects.requireNonNull(it.step()), it -> it));
    }

    /** The open and completed to-dos of the steps of several initiatives. */
    public List<Todo> in(Collection<UUID> initiatives) {
        return RequestCache.read(new OfSteps(new TreeSet<>(initiatives)), () -> table.ofSteps(initiatives));
    }

    /** The current user's first open to-dos of steps, by due date. */
    public List<Todo> openOfCurrentUser(int limit) {
        return table.openOfSteps(currentUser.person(), limit);
    }

    /** The open to-do of a step. */
    public Optional<Todo> open(UUID initiative, String step) {
        return Optional.ofNullable(in(initiative).get(step)).filter(it -> !it.done());
    }

    @Override
    public Map<String, StepOwners.Owner> byForm(UUID initiative) {
        return in(initiative).entrySet().stream()
                .filter(it -> !it.getValue().done())
                .collect(Collectors.toMap(Map.Entry::getKey, it -> owner(it.getValue())));
    }

    @Override
    public Map<String, Instant> targets(Collection<TaskRow> tasks) {
        return openOf(tasks).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, it -> calendar.endOf(it.getValue().due())));
    }

    /** The open to-dos of those of these tasks that are steps of a phase, by task id. */
    public Map<String, Todo> openOf(Collection<TaskRow> tasks) {
        List<TaskRow> steps =
                tasks.stream().filter(it -> it.partOf().startsWith("phase-")).toList();
        Map<String, Todo> found = new HashMap<>();
        List<Todo> todos = steps.isEmpty()
                ? List.of()
                : in(steps.stream()
                        .flatMap(it -> Stream.ofNullable(it.initiative()))
                        .collect(Collectors.toSet()));
        for (Todo todo : todos) {
            steps.stream()
                    .filter(it -> !todo.done()
                            && todo.initiative().equals(it.initiative())
                            && it.form().equals(todo.step()))
                    .forEach(it -> found.put(it.id(), todo));
        }
        return found;
    }

    private static StepOwners.Owner owner(Todo todo) {
        return new StepOwners.Owner(todo.assignee(), todo.assigneeName(), todo.due());
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void assign(UUID initiative, String step, String title, UUID person, LocalDate target) {
        Todo before = in(initiative).get(step);
        Todo todo = table.putForStep(
                step,
                new NewTodo(
                        initiative,
                        title,
                        "",
                        person,
                        new Recurrence.Occurrence(target, null),
                        null,
                        null,
                        currentUser.person()));
        if (!todo.equals(before)) {
            record(before == null ? WorkflowAuditEvents.TASK_TODO_ADDED : WorkflowAuditEvents.TASK_TODO_EDITED, todo);
            colleagues.send("todo.assigned", initiative, Set.of(person), todo.title(), todo.path());
        }
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void unassign(UUID initiative, String step) {
        Optional.ofNullable(in(initiative).get(step))
                .ifPresent(it -> record(WorkflowAuditEvents.TASK_TODO_EDITED, table.detachFromStep(it.id())));
    }

    /** Completes the open to-dos of these steps. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void complete(UUID initiative, Collection<String> steps) {
        if (!steps.isEmpty()) {
            table.completeForSteps(initiative, steps)
                    .forEach(it -> record(WorkflowAuditEvents.TASK_TODO_COMPLETED, it));
        }
    }

    /** Gives these steps back to those who had them, if they are still in the team. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void reopen(UUID initiative, Collection<String> steps) {
        List<UUID> members =
                colleagues.of(initiative).stream().map(PersonView::id).toList();
        in(initiative).forEach((step, todo) -> {
            if (todo.done() && steps.contains(step) && members.contains(todo.assignee())) {
                record(WorkflowAuditEvents.TASK_TODO_REOPENED, table.setDone(todo.id(), false));
                colleagues.send("todo.assigned", initiative, Set.of(todo.assignee()), todo.title(), todo.path());
            }
        });
    }

    private void record(String event, Todo todo) {
        auditLog.record(TeamworkRecords.TODOS.entry(event, todo));
        notifications.withdraw(todo.path());
    }
}
