package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;

/** Supplies the {@link TaskScope} of a process's tasks. The module that owns the process implements it. */
public interface TaskScopes {

    /** The ids of the processes that it covers. */
    Set<String> processes();

    /** Whether the tasks of a chamber's own process with this business key belong to this module. */
    default boolean handlesOwnProcess(String businessKey) {
        return false;
    }

    TaskScope scope(String process, String businessKey);

    /** The process whose due date and dossier a new task shares. For a step between two phases, it is one of the phases. */
    default String partOf(String process, String businessKey) {
        return process;
    }

    /** The message key of a new task's name, if the standard model has one label for several occasions. */
    default @Nullable String nameKey(String businessKey, String element) {
        return null;
    }

    /** When the stages of a record were approved, if it has several. A review covers only the answers of its own stage. */
    default List<Instant> approvals(String businessKey) {
        return List.of();
    }

    /**
     * Overrides the audience that the model names, with keys from {@link InAppNotifications#key}; empty to keep the model's. It is
     * called when the task is created and by {@link TaskOperations#changeAudience}.
     */
    default List<String> audienceOverride(String process, String businessKey, String element) {
        return List.of();
    }

    /**
     * Returns the one person who does a seat's task if the model names an {@code adviser}, even if the seat changes hands
     * later.
     */
    default Optional<UUID> inPerson(String process, String businessKey, UUID seat) {
        return Optional.empty();
    }
}
