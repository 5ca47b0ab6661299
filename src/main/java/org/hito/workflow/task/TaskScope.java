package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What tasks of a process belong to.
 *
 * @param due when they should be done, or null
 * @param holders what stands behind the {@code @} of a role: initiative for director, body for chair
 * @param sitting who alone does the task of a seat, by seat; a seat that is not named is its holder's of the day
 */
public record TaskScope(
        @Nullable UUID initiative,
        @Nullable UUID project,
        @Nullable Instant due,
        Map<String, UUID> holders,
        Map<UUID, List<UUID>> sitting) {

    public TaskScope(
            @Nullable UUID initiative, @Nullable UUID project, @Nullable Instant due, Map<String, UUID> holders) {
        this(initiative, project, due, holders, Map.of());
    }
}
