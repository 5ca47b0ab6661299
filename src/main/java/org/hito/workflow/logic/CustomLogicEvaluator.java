package org.hito.workflow.logic;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.validation.CustomVariables;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.hito.workflow.validation.CustomVariables.RuleTask;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Evaluates the decision tables that a chamber has added, and resolves the variables of its conditions that Camunda does not
 * store, such as form answers.
 */
@Component
class CustomLogicEvaluator {

    private final ProcessAnswers answers;
    private final Decisions decisions;
    private final List<TaskScopes> scopes;
    private final AuditLog auditLog;

    CustomLogicEvaluator(ProcessAnswers answers, Decisions decisions, List<TaskScopes> scopes, AuditLog auditLog) {
        this.answers = answers;
        this.decisions = decisions;
        this.scopes = scopes;
        this.auditLog = auditLog;
    }

    boolean supplies(ExecutionEntity execution, String name) {
        return variables(execution).names().contains(name);
    }

    /** A table whose task this instance has not passed, because of a later round or a migration, is evaluated now. */
    @Nullable
    Object value(ExecutionEntity execution, String name) {
        if (execution.hasVariable(name) || !supplies(execution, name)) {
            return execution.getVariable(name);
        }
        List<RuleTask> tasks = variables(execution).ruleTasks().stream()
                .filter(it -> it.result().name().equals(name))
                .toList();
        return tasks.size() == 1
                ? evaluate(execution, tasks.get(0))
                : answers.latest(execution, name, () -> scope(execution).map(TaskScope::initiative));
    }

    void runRuleTask(ExecutionEntity execution) {
        String id = execution.getCurrentActivityId();
        evaluate(
                execution,
                variables(execution).ruleTasks().stream()
                        .filter(it -> it.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException(id + " has no valid table or result variable")));
    }

    @SuppressWarnings("NullAway") // An unanswered question is a null input.
    private @Nullable Object evaluate(ExecutionEntity execution, RuleTask task) {
        Object empty = task.result().kind() == Kind.BOOLEAN ? Boolean.FALSE : null;
        // Ends the recursion if two tables read each other's result.
        execution.setVariable(task.result().name(), empty);
        Map<String, Object> inputs = new LinkedHashMap<>();
        task.inputs().forEach((name, kind) -> {
            Object value = value(execution, name);
            inputs.put(name, kind == Kind.DATE && value != null ? value + "T00:00:00" : value);
        });
        Decisions.Evaluation evaluation =
                decisions.evaluate(execution.getProcessDefinitionId(), task.decision(), inputs);
        Object result = evaluation.rows().stream()
                .flatMap(it -> it.outputs().values().stream())
                .findFirst()
                .orElse(empty);
        execution.setVariable(task.result().name(), result);
        log(execution, task, evaluation, result);
        return result;
    }

    private void log(
            ExecutionEntity execution, RuleTask task, Decisions.Evaluation evaluation, @Nullable Object result) {
        Optional<TaskScope> scope = scope(execution);
        AuditEntry entry = AuditEntry.of(
                        scope.map(TaskScope::initiative)
                                .map(AuditStream::initiative)
                                .orElse(AuditStream.SYSTEM),
                        WorkflowAuditEvents.PROCESS_TABLE_EVALUATED)
                .with("process", execution.getProcessDefinition().getKey())
                .with("element", task.id())
                .with(
                        "name",
                        Objects.toString(
                                execution
                                        .getProcessDefinition()
                                        .findActivity(task.id())
                                        .getName(),
                                task.decision()))
                .with("inputs", evaluation.inputs())
                .with("rules", evaluation.rules())
                .with("result", result)
                .reference(evaluation.reference());
        auditLog.record(scope.map(TaskScope::project)
                .map(it -> entry.with("project", it.toString()))
                .orElse(entry));
    }

    /** A chamber's own process belongs to the same record as its caller, or else is a request. */
    Optional<TaskScope> scope(ExecutionEntity execution) {
        String process = execution.getProcessDefinition().getKey();
        return scopes.stream()
                .filter(it -> it.processes().contains(process))
                .findFirst()
                .map(it -> it.scope(process, execution.getProcessBusinessKey()))
                .or(() -> Optional.ofNullable(execution.getProcessInstance().getSuperExecution())
                        .flatMap(this::scope))
                .or(() -> scopes.stream()
                        .filter(it -> it.handlesOwnProcess(execution.getProcessBusinessKey()))
                        .findFirst()
                        .map(it -> it.scope(process, execution.getProcessBusinessKey())));
    }

    private CustomVariables variables(ExecutionEntity execution) {
        return answers.variables(execution.getProcessDefinitionId());
    }
}
