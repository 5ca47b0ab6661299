package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The context of a process's tasks: their initiative, their due date, and the initiative or council to which each role
 * refers.
 *
 * @param due when they should be done, or null
 * @param holders the id after the {@code @} of each role: the initiative for the director, the council for the chair
 * @param sitting the one person who does a seat's task, by seat; any other seat's task goes to its current holder
 * @param requester who made the request that the process runs, or null. This person holds only the steps of the requester
 */
public record TaskScope(
        @Nullable UUID initiative,
        @Nullable UUID project,
        @Nullable Instant due,
        Map<String, UUID> holders,
        Map<UUID, List<UUID>> sitting,
        @Nullable UUID requester) {

    public TaskScope(
            @Nullable UUID initiative,
            @Nullable UUID project,
            @Nullable Instant due,
            Map<String, UUID> holders,
            Map<UUID, List<UUID>> sitting) {
        this(initiative, project, due, holders, sitting, null);
    }

    public TaskScope(
            @Nullable UUID initiative, @Nullable UUID project, @Nullable Instant due, Map<String, UUID> holders) {
        this(initiative, project, due, holders, Map.of());
    }
}
