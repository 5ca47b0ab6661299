package org.hito.workflow.task;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the task that a form belongs to.
 *
 * @param process process id, e.g. {@code phase-mobilisation}
 * @param businessKey the id of the process's aggregate
 * @param element the element id in kebab case, e.g. {@code record-commitments}
 * @param seat the seat that the task is for, or null
 */
public record TaskFacts(
        String id,
        String process,
        String businessKey,
        String element,
        String form,
        @Nullable UUID initiative,
        @Nullable UUID seat) {

    /** The initiative of a task that has one. */
    public UUID initiativeId() {
        if (initiative == null) {
            throw new IllegalStateException("Task " + element + " belongs to no initiative");
        }
        return initiative;
    }
}
