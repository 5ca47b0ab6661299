package org.hito.workflow.task;

import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateTask;
import org.camunda.bpm.engine.impl.bpmn.behavior.MultiInstanceActivityBehavior;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.workflow.engine.TaskWatcher;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Keeps the projection of tasks in the transaction in which the engine makes or drops them. */
@Component
class TaskProjection implements TaskWatcher {

    private static final String SEAT = "seat";

    private final TaskTable table;
    private final Trail trail;
    private final ApplicationEventPublisher events;
    private final Clock clock;
    private final Map<String, TaskScopes> scopes = new HashMap<>();

    TaskProjection(
            TaskTable table, Trail trail, ApplicationEventPublisher events, Clock clock, List<TaskScopes> scopes) {
        this.table = table;
        this.trail = trail;
        this.events = events;
        this.clock = clock;
        scopes.forEach(it -> it.processes().forEach(process -> this.scopes.put(process, it)));
    }

    @Override
    public void deleted(DelegateTask task) {
        table.cancelled(task.getId());
    }

    @Override
    public void created(DelegateTask task, List<String> roles) {
        created((TaskEntity) task, roles);
    }

    private void created(TaskEntity task, List<String> roles) {
        ExecutionEntity execution = task.getExecution();
        String process = execution.getProcessDefinition().getKey();
        String businessKey = execution.getProcessBusinessKey();
        TaskScopes owner = scopes.get(process);
        if (owner == null) {
            throw new IllegalStateException("No module answers for tasks of process " + process);
        }
        TaskScope scope = owner.scope(process, businessKey);
        task.initializeFormKey();
        TaskRow row = new TaskRow(
                task.getId(),
                process,
                task.getProcessDefinitionId(),
                task.getProcessInstanceId(),
                businessKey,
                task.getTaskDefinitionKey(),
                task.getCamundaFormRef().getKey(),
                scope.initiative(),
                scope.project(),
                seat(execution),
                null,
                clock.instant(),
                scope.due(),
                TaskRow.State.OPEN,
                false,
                null,
                null);
        List<String> instead = owner.instead(process, businessKey, row.element());
        List<String> audience = instead.isEmpty() ? audience(roles, row, scope, owner) : instead;
        table.insert(row, audience);
        trail.record(TrailEntry.of(
                        scope.initiative() == null ? AuditStream.SYSTEM : AuditStream.initiative(scope.initiative()),
                        "task.created")
                .with("task", row.id())
                .with("process", process)
                .with("element", row.element())
                .with("definition", row.kebab())
                .reference(process + ":" + execution.getProcessDefinition().getVersion()));
        events.publishEvent(new TaskOpened(
                row.id(), process, row.processInstance(), row.element(), row.initiative(), row.seat(), audience));
    }

    /** Only a task that opens for several at once is somebody's; looking anywhere else is a statement for each scope. */
    private static @Nullable UUID seat(ExecutionEntity execution) {
        Object seat = execution.getActivity().getFlowScope() instanceof ActivityImpl around
                        && around.getActivityBehavior() instanceof MultiInstanceActivityBehavior
                ? execution.getVariable(SEAT)
                : null;
        // steps that are done again open for several at once too
        return seat == null ? null : UUID.fromString(seat.toString());
    }

    private static List<String> audience(List<String> roles, TaskRow row, TaskScope scope, TaskScopes owner) {
        List<String> keys = new ArrayList<>();
        for (String role : roles) {
            if (role.equals(SEAT) && row.seat() != null && scope.sitting().containsKey(row.seat())) {
                scope.sitting()
                        .getOrDefault(row.seat(), List.of())
                        .forEach(it -> keys.add(Audience.key(Audience.OWNER, it)));
                continue;
            }
            UUID holder = holder(role, row, scope, owner);
            if (holder == null) {
                throw new IllegalStateException("Nobody holds '" + role + "' for task " + row.element());
            }
            keys.add(Audience.key(role.equals("adviser") ? Audience.PERSON : role, holder));
        }
        return keys;
    }

    private static @Nullable UUID holder(String role, TaskRow row, TaskScope scope, TaskScopes owner) {
        UUID seat = row.seat();
        return switch (role) {
            case SEAT -> seat;
            case "adviser" ->
                seat == null
                        ? null
                        : owner.inPerson(row.process(), row.businessKey(), seat).orElse(null);
            default -> scope.holders().get(role);
        };
    }
}
