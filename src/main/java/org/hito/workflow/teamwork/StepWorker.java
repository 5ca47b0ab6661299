package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;

/**
 * The person for whom a step of a creation phase waits.
 *
 * @param path the page of their task or to-do
 */
public record StepWorker(UUID person, String path) {

    /** Who has claimed one of the step's open tasks, or else was given the step and has not finished their part. */
    public static Optional<StepWorker> of(List<TaskRow> open, @Nullable Todo assignment) {
        return open.stream()
                .flatMap(task ->
                        Stream.ofNullable(task.assignee()).map(it -> new StepWorker(it, "/tasks/" + task.id())))
                .findFirst()
                .or(() -> Optional.ofNullable(assignment)
                        .filter(it -> !it.done())
                        .map(it -> new StepWorker(it.assignee(), it.path())));
    }
}
