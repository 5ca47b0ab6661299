package org.hito.workflow.external;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An open external task.
 *
 * @param retries null until a worker reports a failure
 * @param fetched whether a worker has fetched it in the current attempt
 */
record ExternalTaskRow(
        String id,
        String topic,
        String process,
        String definition,
        @Nullable String versionTag,
        String element,
        String processInstance,
        String execution,
        String activityInstance,
        String businessKey,
        @Nullable UUID initiative,
        @Nullable String initiativeName,
        Instant since,
        @Nullable String workerId,
        @Nullable Instant lockedUntil,
        @Nullable Integer retries,
        @Nullable String errorMessage,
        Instant timeoutFrom,
        boolean fetched) {

    boolean hasFailed() {
        return retries != null && retries == 0;
    }

    boolean isLockedAt(Instant now) {
        return lockedUntil != null && lockedUntil.isAfter(now);
    }
}
