package org.hito.workflow.external;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * The request body with which an external task worker fetches and locks tasks, in Camunda's format.
 *
 * @param usePriority has no effect, because a model cannot give a task a priority
 */
record FetchAndLockRequest(
        String workerId,
        Integer maxTasks,
        @Nullable Boolean usePriority,
        @Nullable Long asyncResponseTimeout,
        @Nullable List<TopicSubscription> topics,
        @Nullable List<TaskSorting> sorting) {

    record TaskSorting(String sortBy, String sortOrder) {

        TaskSorting {
            if (!"createTime".equals(sortBy) || !String.valueOf(sortOrder).matches("asc|desc")) {
                throw new BadInput("problem.worker.sorting");
            }
        }
    }

    FetchAndLockRequest {
        WorkerLimits.name("workerId", workerId);
        maxTasks = Math.min(WorkerLimits.count("maxTasks", maxTasks), WorkerLimits.MAX_TASKS);
    }

    Stream<TopicSubscription> subscriptions() {
        return Stream.ofNullable(topics).flatMap(List::stream).filter(Objects::nonNull);
    }

    boolean newestFirst() {
        return sorting != null && sorting.contains(new TaskSorting("createTime", "desc"));
    }

    Duration maxWait() {
        long requested = Objects.requireNonNullElse(asyncResponseTimeout, 0L);
        return Duration.ofMillis(Math.max(0, Math.min(requested, WorkerLimits.MAX_WAIT.toMillis())));
    }
}
