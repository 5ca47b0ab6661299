package org.hito.workflow.logic;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.hito.initiative.Initiatives;
import org.hito.workflow.task.ProjectNames;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.validation.CustomVariables;
import org.hito.workflow.validation.ExternalStep;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Evaluates the input mapping of a Camunda external task. The resulting variables are the only process data that the
 * worker outside Hito receives.
 */
@Component
public class WorkerInputs {

    private final ProcessEngineConfigurationImpl engine;
    private final CustomLogicEvaluator logic;
    private final ProcessAnswers answers;
    private final Initiatives initiatives;
    private final ProjectNames projects;

    WorkerInputs(
            ProcessEngineConfigurationImpl engine,
            CustomLogicEvaluator logic,
            ProcessAnswers answers,
            Initiatives initiatives,
            ProjectNames projects) {
        this.engine = engine;
        this.logic = logic;
        this.answers = answers;
        this.initiatives = initiatives;
        this.projects = projects;
    }

    /** A value is a Boolean, a Number, a String, a LocalDate or null. */
    public Map<String, @Nullable Object> of(String executionId, ExternalStep step) {
        return engine.getCommandExecutorTxRequired().execute(command -> {
            ExecutionEntity execution = command.getExecutionManager().findExecutionById(executionId);
            Map<String, String> context = context(execution);
            Map<String, @Nullable Object> inputs = new TreeMap<>();
            step.inputs().forEach((name, text) -> {
                Optional<String> variable = ExternalStep.variable(text);
                inputs.put(
                        name,
                        variable.isPresent()
                                ? value(execution, context, variable.get())
                                : ExternalStep.fill(text, it -> asText(value(execution, context, it))));
            });
            return inputs;
        });
    }

    private @Nullable Object value(ExecutionEntity execution, Map<String, String> context, String name) {
        Object value = context.containsKey(name) ? context.get(name) : logic.value(execution, name);
        boolean date = answers.variables(execution.getProcessDefinitionId()).named(name).stream()
                .anyMatch(it -> it.kind() == CustomVariables.Kind.DATE);
        return date && value instanceof String day ? LocalDate.parse(day) : value;
    }

    private static String asText(@Nullable Object value) {
        return value instanceof Double number
                ? BigDecimal.valueOf(number).toPlainString()
                : Objects.toString(value, "");
    }

    private Map<String, String> context(ExecutionEntity execution) {
        Map<String, String> context = new HashMap<>();
        context.put("execution.processBusinessKey", execution.getProcessBusinessKey());
        Optional<TaskScope> scope = logic.scope(execution);
        scope.map(TaskScope::initiative).map(initiatives::get).ifPresent(it -> {
            context.put("initiativeId", it.id().toString());
            context.put("initiativeName", it.name());
            context.put("initiativeReference", it.reference());
        });
        scope.map(TaskScope::project).ifPresent(it -> {
            context.put("projectId", it.toString());
            context.put("projectName", projects.names(List.of(it)).get(it));
        });
        return context;
    }
}
