package org.hito.workflow.external;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.ExternalTaskService;
import org.hito.audit.AuditLog;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.lock.WaitLimit;
import org.hito.platform.problem.Busy;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.logic.ProcessAnswers;
import org.hito.workflow.logic.WorkerInputs;
import org.hito.workflow.validation.ExternalStep;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Fetches and locks Camunda external tasks for a worker outside Hito. A poll that finds no task runs one query and
 * writes nothing.
 */
@Component
class TaskFetcher {

    private static final Duration BRIEFLY = Duration.ofMillis(500);

    private final ExternalTaskTable table;
    private final ExternalTaskService externalTaskService;
    private final ProcessAnswers answers;
    private final WorkerInputs inputs;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final CurrentWorker worker;
    private final InitiativeLocks locks;

    TaskFetcher(
            ExternalTaskTable table,
            ExternalTaskService externalTaskService,
            ProcessAnswers answers,
            WorkerInputs inputs,
            AuditLog auditLog,
            TransactionTemplate transaction,
            CommunityCalendar calendar,
            Clock clock,
            CurrentWorker worker,
            InitiativeLocks locks) {
        this.table = table;
        this.externalTaskService = externalTaskService;
        this.answers = answers;
        this.inputs = inputs;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.calendar = calendar;
        this.clock = clock;
        this.worker = worker;
        this.locks = locks;
    }

    List<LockedExternalTask> fetch(FetchAndLockRequest request) {
        Map<String, TopicSubscription> topics = request.subscriptions()
                .filter(it -> worker.grant().covers(it.topicName()))
                .collect(Collectors.toMap(TopicSubscription::topicName, it -> it, (first, last) -> last));
        List<ExternalTaskRow> available = table.available(topics.keySet(), request.newestFirst());
        if (available.isEmpty() || !worker.isStillValid()) {
            return List.of();
        }
        List<LockedExternalTask> locked = new ArrayList<>();
        for (ExternalTaskRow task : available) {
            TopicSubscription topic = Objects.requireNonNull(topics.get(task.topic()));
            if (locked.size() < request.maxTasks() && topic.matches(task)) {
                tryToLock(task, topic, request.workerId()).ifPresent(locked::add);
            }
        }
        return locked;
    }

    /** A task whose initiative stays in use is left for the next poll, so that it delays no other. */
    private Optional<LockedExternalTask> tryToLock(ExternalTaskRow task, TopicSubscription topic, String workerId) {
        AtomicReference<Optional<LockedExternalTask>> locked = new AtomicReference<>(Optional.empty());
        try {
            WaitLimit.during(
                    BRIEFLY,
                    () -> locked.set(transaction.execute(status -> {
                        locks.lock(task.initiative());
                        return table.lockIfAvailable(task.id()).flatMap(it -> lock(it, topic, workerId));
                    })));
        } catch (Busy inUse) {
            return Optional.empty();
        }
        return Objects.requireNonNull(locked.get());
    }

    private Optional<LockedExternalTask> lock(ExternalTaskRow task, TopicSubscription topic, String workerId) {
        ExternalStep step = answers.variables(task.definition()).externalStep(task.element());
        Map<String, TypedVariable> variables = new TreeMap<>();
        inputs.of(task.execution(), step)
                .forEach((name, value) -> variables.put(name, TypedVariable.of(value, calendar.zone())));
        if (!topic.matches(variables)) {
            return Optional.empty();
        }
        if (topic.variables() != null) {
            variables.keySet().retainAll(topic.variables());
        }
        Instant until = clock.instant().plusMillis(topic.lockDuration());
        externalTaskService.lock(task.id(), workerId, topic.lockDuration());
        // A worker that keeps fetching without finishing neither postpones the incident nor floods the audit log.
        if (!task.fetched()) {
            table.restartTimeout(task.id(), until, true);
            auditLog.record(ExternalTaskRecords.entry(WorkflowAuditEvents.EXTERNAL_TASK_FETCHED, task, step));
        }
        return Optional.of(new LockedExternalTask(
                task.id(),
                task.topic(),
                workerId,
                TypedVariable.DATE_FORMAT.format(calendar.at(task.since())),
                TypedVariable.DATE_FORMAT.format(calendar.at(until)),
                task.process(),
                task.definition(),
                task.versionTag(),
                task.processInstance(),
                task.execution(),
                task.element(),
                task.activityInstance(),
                task.businessKey(),
                task.retries(),
                task.errorMessage(),
                task.retries() == null ? null : externalTaskService.getExternalTaskErrorDetails(task.id()),
                variables,
                Boolean.TRUE.equals(topic.includeExtensionProperties()) ? step.properties() : Map.of(),
                null,
                0,
                false));
    }
}
