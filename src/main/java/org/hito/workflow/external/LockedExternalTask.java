package org.hito.workflow.external;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A fetched task in Camunda's JSON. Times have Camunda's format, such as {@code 2027-03-31T09:30:00.000-0500}. */
record LockedExternalTask(
        String id,
        String topicName,
        String workerId,
        String createTime,
        String lockExpirationTime,
        String processDefinitionKey,
        String processDefinitionId,
        @Nullable String processDefinitionVersionTag,
        String processInstanceId,
        String executionId,
        String activityId,
        String activityInstanceId,
        String businessKey,
        @Nullable Integer retries,
        @Nullable String errorMessage,
        @Nullable String errorDetails,
        Map<String, TypedVariable> variables,
        Map<String, String> extensionProperties,
        @Nullable String tenantId,
        long priority,
        boolean suspended) {}
