package org.hito.project.register;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A group of business people and technical staff who formulate and carry out projects on one theme.
 *
 * @param closedAt when the group stopped taking new projects, or null
 */
public record WorkingGroup(
        UUID id,
        UUID initiative,
        String theme,
        String purpose,
        List<UUID> members,
        @Nullable Instant closedAt) {

    public boolean open() {
        return closedAt == null;
    }
}
