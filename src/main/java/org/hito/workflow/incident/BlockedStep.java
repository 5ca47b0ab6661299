package org.hito.workflow.incident;

import java.util.UUID;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;

/** A process step that cannot continue because of an incident: an error in its model or in an external system. */
public sealed interface BlockedStep {

    /** The id of the incident. */
    String id();

    String definition();

    String element();

    @Nullable
    UUID initiative();

    /** A user task that cannot be shown, or after which the model failed. */
    record Task(String id, TaskRow row) implements BlockedStep {

        @Override
        public String definition() {
            return row.processDefinition();
        }

        @Override
        public String element() {
            return row.element();
        }

        @Override
        public @Nullable UUID initiative() {
            return row.initiative();
        }
    }

    /** A user task that is open twice. */
    record Duplicate(
            String id,
            String definition,
            String element,
            @Nullable UUID initiative,
            TaskRow row) implements BlockedStep {}

    /** An external task that has failed or timed out. */
    record External(
            String id,
            String definition,
            String element,
            @Nullable UUID initiative,
            String businessKey) implements BlockedStep {}

    /** A message, a worker's result or the start of a process at which the model failed. */
    record Other(
            String id,
            String definition,
            String element,
            @Nullable UUID initiative) implements BlockedStep {}
}
