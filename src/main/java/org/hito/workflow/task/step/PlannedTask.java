package org.hito.workflow.task.step;

import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskScopes;

/**
 * A user task that a model has for an initiative, whether or not the engine has reached it.
 *
 * @param partOf see {@link TaskScopes#partOf}
 */
public record PlannedTask(
        UUID initiative, String partOf, String process, String definition, String element, String form) {

    public static PlannedTask of(TaskRow task) {
        return new PlannedTask(
                Objects.requireNonNull(task.initiative()),
                task.partOf(),
                task.process(),
                task.processDefinition(),
                task.element(),
                task.form());
    }

    /** The row that the task would have, without an id and dates. */
    TaskRow row() {
        return new TaskRow(
                "",
                process,
                definition,
                "",
                initiative.toString(),
                element,
                form,
                initiative,
                null,
                null,
                null,
                Instant.EPOCH,
                null,
                TaskRow.State.OPEN,
                false,
                null,
                null,
                TaskRow.Routing.STANDARD,
                null,
                partOf,
                null);
    }
}
