package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A task with all that is needed to show and complete it.
 *
 * @param entered what was submitted in this form before in the same phase, or null
 */
record LoadedTask(
        TaskRow row,
        List<String> audience,
        @Nullable String entered,
        @Nullable String draft,
        @Nullable String mergeState,
        @Nullable UUID draftSavedBy,
        @Nullable Instant draftSavedAt) {}
