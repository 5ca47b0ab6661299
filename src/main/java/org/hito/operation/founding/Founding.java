package org.hito.operation.founding;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The job of setting up one planned structure of an initiative: its advisory council, director or working groups. Its id is
 * the business key of the process {@code founding}.
 *
 * @param doneAt null while its task is open
 */
public record Founding(
        UUID id,
        UUID initiative,
        Founded thing,
        Instant openedAt,
        @Nullable Instant doneAt) {

    public boolean open() {
        return doneAt == null;
    }
}
