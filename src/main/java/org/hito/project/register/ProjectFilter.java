package org.hito.project.register;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A filter for the project list. A null field does not restrict. */
public record ProjectFilter(
        @Nullable UUID initiative,
        @Nullable ProjectStage stage,
        @Nullable ProjectStatus status,
        @Nullable ProjectKind kind) {}
