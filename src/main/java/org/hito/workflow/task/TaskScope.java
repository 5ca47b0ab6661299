package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The data needed to assign and schedule the tasks of a process: their initiative, their due date, and the initiative
 * or council to which each role refers.
 *
 * @param due when they should be done, or null
 * @param holders by role, the id of the record that it refers to: the initiative for the director, the council for the
 *     chair
 * @param sitting by council seat, the one person who does that seat's task; the task of any other seat goes to its
 *     current holder
 * @param requester who started the process, if it is a chamber-defined request; otherwise null. This person gets only
 *     the tasks that are assigned to the requester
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
