package org.hito.workflow.external;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A topic for which an external task worker requests tasks, with the filters of Camunda's REST API. Hito's tasks have no
 * tenant, and all their variables are local and simple.
 */
record TopicSubscription(
        String topicName,
        Long lockDuration,
        @Nullable List<String> variables,
        @Nullable Boolean localVariables,
        @Nullable String businessKey,
        @Nullable String processDefinitionId,
        @Nullable List<String> processDefinitionIdIn,
        @Nullable String processDefinitionKey,
        @Nullable List<String> processDefinitionKeyIn,
        @Nullable String processDefinitionVersionTag,
        @Nullable Map<String, Object> processVariables,
        @Nullable Boolean withoutTenantId,
        @Nullable List<String> tenantIdIn,
        @Nullable Boolean deserializeValues,
        @Nullable Boolean includeExtensionProperties) {

    TopicSubscription {
        WorkerLimits.name("topicName", topicName);
        WorkerLimits.millis("lockDuration", lockDuration, 1);
    }

    boolean matches(ExternalTaskRow task) {
        return topicName.equals(task.topic())
                && allows(businessKey, task.businessKey())
                && allows(processDefinitionId, task.definition())
                && allows(processDefinitionIdIn, task.definition())
                && allows(processDefinitionKey, task.process())
                && allows(processDefinitionKeyIn, task.process())
                && allows(processDefinitionVersionTag, task.versionTag())
                && (tenantIdIn == null || tenantIdIn.isEmpty());
    }

    /** Compares only the task's inputs, so that a filter reveals no other variable. One match is enough. */
    boolean matches(Map<String, TypedVariable> inputs) {
        return processVariables == null
                || processVariables.isEmpty()
                || processVariables.entrySet().stream()
                        .anyMatch(it -> hasValue(inputs.get(it.getKey()), it.getValue()));
    }

    private static boolean hasValue(@Nullable TypedVariable input, @Nullable Object value) {
        return input != null
                && (input.value() instanceof Number one && value instanceof Number other
                        ? one.doubleValue() == other.doubleValue()
                        : Objects.equals(input.value(), value));
    }

    private static boolean allows(@Nullable String filter, @Nullable String value) {
        return filter == null || filter.equals(value);
    }

    private static boolean allows(@Nullable List<String> filter, String value) {
        return filter == null || filter.isEmpty() || filter.contains(value);
    }
}
