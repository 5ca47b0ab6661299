package org.hito.workflow.engine;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.camunda.bpm.engine.ExternalTaskService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.exception.NullValueException;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.ModelIncidents.Origin;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;

@Component
class CamundaProcesses implements Processes {

    private static final Logger LOG = LoggerFactory.getLogger(CamundaProcesses.class);

    private final RuntimeService runtime;
    private final TaskService tasks;
    private final ProcessTree tree;
    private final ModelIncidents incidents;
    private final CurrentUser currentUser;
    private final JdbcClient jdbc;
    private final ExternalTaskService externalTasks;
    private final RepositoryService repository;

    CamundaProcesses(
            RuntimeService runtime,
            TaskService tasks,
            ProcessTree tree,
            ModelIncidents incidents,
            CurrentUser currentUser,
            JdbcClient jdbc,
            ExternalTaskService externalTasks,
            RepositoryService repository) {
        this.runtime = runtime;
        this.tasks = tasks;
        this.tree = tree;
        this.incidents = incidents;
        this.currentUser = currentUser;
        this.jdbc = jdbc;
        this.externalTasks = externalTasks;
        this.repository = repository;
    }

    @Override
    public void start(String process, String businessKey, Map<String, Object> facts) {
        advance(
                Origin.start(process),
                () -> runtime.startProcessInstanceByKey(process, businessKey, new HashMap<>(facts)));
    }

    @Override
    public void startAt(String element, String process, String businessKey, Map<String, Object> facts) {
        advance(
                Origin.start(process),
                () -> runtime.createProcessInstanceByKey(process)
                        .businessKey(businessKey)
                        .setVariables(new HashMap<>(facts))
                        .startBeforeActivity(element)
                        .execute());
    }

    @Override
    public boolean sendMessage(String message, String process, String businessKey, Map<String, Object> facts) {
        Optional<String> instance = runningInstance(process, businessKey);
        if (instance.isEmpty()) {
            return false;
        }
        // Correlating to exactly one execution would throw if none is waiting, and that would roll back the
        // transaction.
        return advance(
                Origin.message(instance.get(), message),
                () -> !runtime.createMessageCorrelation(message)
                        .processInstanceId(instance.get())
                        .setVariables(new HashMap<>(facts))
                        .correlateAllWithResult()
                        .isEmpty());
    }

    @Override
    public void end(String process, Collection<String> businessKeys) {
        List<String> instances = jdbc.sql("""
                        SELECT e.id_ FROM act_ru_execution e JOIN act_re_procdef d ON d.id_ = e.proc_def_id_
                        WHERE e.business_key_ = ANY (?) AND d.key_ = ? AND e.parent_id_ IS NULL AND e.root_proc_inst_id_ = e.id_
                        """)
                .params(businessKeys.toArray(String[]::new), process)
                .query(String.class)
                .list();
        currentUser.asProcess(() -> {
            instances.forEach(it -> runtime.deleteProcessInstance(it, "ended"));
            return true;
        });
    }

    @Override
    public boolean returnToTask(String form, String calledProcess, String businessKey) {
        Optional<Caller> caller = runningInstance(calledProcess, businessKey).flatMap(this::caller);
        while (caller.isPresent()) {
            Caller at = caller.get();
            Optional<UserTask> task =
                    repository.getBpmnModelInstance(at.definition()).getModelElementsByType(UserTask.class).stream()
                            .filter(it -> form.equals(it.getCamundaFormRef()))
                            .findFirst();
            if (task.isPresent()) {
                return currentUser.asProcess(() -> {
                    runtime.createProcessInstanceModification(at.instance())
                            .startBeforeActivity(task.get().getId())
                            .cancelActivityInstance(at.activity())
                            .execute();
                    return true;
                });
            }
            caller = caller(at.instance());
        }
        return false;
    }

    @Override
    public void moveToken(String instance, String from, String to) {
        currentUser.asProcess(() -> {
            runtime.createProcessInstanceModification(instance)
                    .startBeforeActivity(to)
                    .cancelAllForActivity(from)
                    .execute();
            return true;
        });
    }

    /** @param activity the instance of its call activity */
    private record Caller(String instance, String definition, String activity) {}

    private Optional<Caller> caller(String instance) {
        return jdbc.sql("""
                        SELECT s.proc_inst_id_, s.proc_def_id_, s.act_inst_id_
                        FROM act_ru_execution e JOIN act_ru_execution s ON s.id_ = e.super_exec_ WHERE e.id_ = ?
                        """)
                .param(instance)
                .query((row, n) -> new Caller(row.getString(1), row.getString(2), row.getString(3)))
                .optional();
    }

    @Override
    public void completeTask(String task, Map<String, Object> facts) {
        advance(Origin.task(task), () -> {
            try {
                tasks.complete(task, new HashMap<>(facts));
                return true;
            } catch (NullValueException missing) {
                boolean taskIsGone = String.valueOf(missing.getMessage()).contains(task);
                throw taskIsGone ? StateConflict.harmless("problem.task-done") : missing;
            }
        });
    }

    @Override
    public void finishExternalTask(
            String task, String workerId, @Nullable String errorCode, Map<String, @Nullable Object> results) {
        advance(Origin.externalTask(task), () -> {
            if (errorCode == null) {
                externalTasks.complete(task, workerId, results);
            } else {
                externalTasks.handleBpmnError(task, workerId, errorCode, null, results);
            }
            return true;
        });
    }

    /** Runs a model, and turns its failure into an incident. */
    private <T> T advance(Origin origin, Supplier<T> call) {
        try {
            return currentUser.asProcess(call);
        } catch (RuntimeException thrown) {
            // A nested call is reported by the outer one, and a job has its own retries and incidents.
            if (Context.getCommandContext() != null || RequestContextHolder.getRequestAttributes() == null) {
                throw thrown;
            }
            ModelFailure failure = ModelFailure.of(thrown).orElseThrow(() -> thrown);
            LOG.error("A process step failed at {}; see /incidents", origin.parameters(), thrown);
            incidents.report(origin, failure);
            throw failure;
        }
    }

    @Override
    public void suspendBelow(String rootProcess, String businessKey) {
        below(rootProcess, businessKey).forEach(runtime::suspendProcessInstanceById);
    }

    @Override
    public void activateBelow(String rootProcess, String businessKey) {
        below(rootProcess, businessKey).forEach(runtime::activateProcessInstanceById);
    }

    @Override
    public void suspendAll(String rootProcess, String businessKey) {
        suspendBelow(rootProcess, businessKey);
        runningInstance(rootProcess, businessKey).ifPresent(runtime::suspendProcessInstanceById);
    }

    @Override
    public void activateAll(String rootProcess, String businessKey) {
        runningInstance(rootProcess, businessKey).ifPresent(runtime::activateProcessInstanceById);
        activateBelow(rootProcess, businessKey);
    }

    /** Uses plain SQL, because activating a process and changing its timer entity conflict within one engine command. */
    @Override
    public void moveTimer(String process, String businessKey, String elementId, Instant due) {
        runningInstance(process, businessKey)
                .ifPresent(instance -> jdbc.sql("""
                        UPDATE act_ru_job SET duedate_ = ? WHERE process_instance_id_ = ?
                          AND job_def_id_ IN (SELECT id_ FROM act_ru_jobdef WHERE act_id_ = ?)
                        """)
                        .params(Timestamp.from(due), instance, elementId)
                        .update());
    }

    @Override
    public List<ProcessNode> tree(String rootProcess, String businessKey) {
        return tree.of(rootProcess, businessKey);
    }

    @Override
    public Optional<ProcessNode> node(String process, String businessKey) {
        List<ProcessNode> nodes = tree.single(process, businessKey);
        return nodes.isEmpty() ? Optional.empty() : Optional.of(nodes.getLast());
    }

    private List<String> below(String rootProcess, String businessKey) {
        List<String> below = new ArrayList<>();
        runningInstance(rootProcess, businessKey)
                .ifPresent(root -> below.addAll(jdbc.sql(
                                "SELECT id_ FROM act_ru_execution WHERE root_proc_inst_id_ = :root AND parent_id_ IS NULL AND id_ <> :root")
                        .param("root", root)
                        .query(String.class)
                        .list()));
        return below;
    }

    @Override
    public Optional<String> runningDefinition(String process, String businessKey) {
        return running("d.id_", process, businessKey);
    }

    private Optional<String> runningInstance(String process, String businessKey) {
        return running("e.id_", process, businessKey);
    }

    private Optional<String> running(String column, String process, String businessKey) {
        return jdbc.sql("""
                SELECT %s FROM act_ru_execution e JOIN act_re_procdef d ON d.id_ = e.proc_def_id_
                        WHERE e.business_key_ = ? AND d.key_ = ? AND e.parent_id_ IS NULL
                        """.formatted(column))
                .params(businessKey, process)
                .query(String.class)
                .optional();
    }
}
