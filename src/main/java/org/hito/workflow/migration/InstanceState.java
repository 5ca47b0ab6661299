package org.hito.workflow.migration;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.cmd.ActivityInstanceCancellationCmd;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.runtime.ActivityInstance;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;

/**
 * Reads the current positions (tokens) and data of a process instance for a migration, using Camunda's internals where its
 * public API is not enough.
 */
@Component
class InstanceState {

    /** The activity instance of one diagram element. A multi-instance task has one token. */
    record Token(String id, String element, List<String> executions) {}

    private static final String MULTI_INSTANCE = "#multiInstanceBody";

    private final ProcessEngineConfigurationImpl engine;
    private final DeployedForms forms;
    private final TaskForms taskForms;

    InstanceState(ProcessEngine engine, DeployedForms forms, TaskForms taskForms) {
        this.engine = (ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration();
        this.forms = forms;
        this.taskForms = taskForms;
    }

    FlowGraph graph(String definition) {
        return new FlowGraph(engine.getRepositoryService().getBpmnModelInstance(definition));
    }

    /** The engine's id of the whole element. Under its own id, a multi-instance task is only one of its instances. */
    static String activityId(FlowNode node) {
        return node instanceof Activity step
                        && step.getLoopCharacteristics() instanceof MultiInstanceLoopCharacteristics
                ? node.getId() + MULTI_INSTANCE
                : node.getId();
    }

    List<Token> tokens(String instance) {
        return tokensBelow(engine.getRuntimeService().getActivityInstance(instance))
                .toList();
    }

    private static Stream<Token> tokensBelow(ActivityInstance scope) {
        return Stream.of(scope.getChildActivityInstances())
                .flatMap(it -> it.getChildActivityInstances().length == 0
                                || it.getActivityId().endsWith(MULTI_INSTANCE)
                        ? Stream.of(new Token(
                                it.getId(),
                                it.getActivityId().replace(MULTI_INSTANCE, ""),
                                List.of(it.getExecutionIds())))
                        : tokensBelow(it));
    }

    /** Unlike a process instance modification, this keeps the instance alive when it loses its last token. */
    void cancel(String instance, Token token) {
        engine.getCommandExecutorTxRequired().execute(context -> {
            context.getExecutionManager().findExecutionById(instance).setPreserveScope(true);
            return new ActivityInstanceCancellationCmd(instance, token.id()).execute(context);
        });
    }

    /** Starts a user task beside the other tokens, and gives it a priority. Works inside an engine command too. */
    void startTask(String instance, FlowNode task, int priority) {
        engine.getCommandExecutorTxRequired().execute(context -> {
            engine.getRuntimeService()
                    .createProcessInstanceModification(instance)
                    .startBeforeActivity(task.getId())
                    .execute();
            context.getDbEntityManager().getCachedEntitiesByType(TaskEntity.class).stream()
                    .filter(it -> task.getId().equals(it.getTaskDefinitionKey()))
                    .filter(it ->
                            context.getDbEntityManager().getDbEntityCache().isTransient(it))
                    .forEach(it -> it.setPriority(priority));
            return true;
        });
    }

    /** @param definition the one that the instance follows while the result is in use */
    MigrationReplay.Facts facts(String instance, String definition) {
        return new MigrationReplay.Facts() {
            @Override
            public Optional<Boolean> evaluate(String condition) {
                return engine.getCommandExecutorTxRequired()
                        .execute(context ->
                                valueOf(condition, context.getExecutionManager().findExecutionById(instance)));
            }

            @Override
            public boolean asks(UserTask task, String field) {
                return forms.find(definition, task.getCamundaFormRef())
                        .flatMap(it -> it.schema().field(field))
                        .isPresent();
            }

            @Override
            public boolean canRepeat(UserTask task) {
                return CatchUpPlan.supports(task) && taskForms.correctable(task.getCamundaFormRef());
            }

            @Override
            public void discardResult(BusinessRuleTask table) {
                engine.getRuntimeService().removeVariable(instance, table.getCamundaResultVariable());
            }
        };
    }

    private Optional<Boolean> valueOf(String condition, ExecutionEntity instance) {
        try {
            return Optional.of(Boolean.TRUE.equals(
                    engine.getExpressionManager().createExpression(condition).getValue(instance)));
        } catch (ProcessEngineException unknownVariable) {
            return Optional.empty();
        }
    }
}
