package org.hito.workflow.task;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Told by the module that owns a process: what its tasks belong to. */
public interface TaskScopes {

    /** Process ids that it answers for. */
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

    /**
     * Whom an open task is for where that is not whom the model names, as {@link Notices#key} writes it; empty where the model
     * holds. It is asked when the task comes up and by {@link InboxTasks#address}.
     */
    default List<String> instead(String process, String businessKey, String element) {
        return List.of();
    }

    /** Who alone does the task of a seat where the model asks for an {@code adviser}: one person, whoever sits there later. */
    default Optional<UUID> inPerson(String process, String businessKey, UUID seat) {
        return Optional.empty();
    }
}
