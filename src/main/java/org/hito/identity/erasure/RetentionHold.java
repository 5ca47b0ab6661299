package org.hito.identity.erasure;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A legal hold, which blocks the erasure of personal data while a case is open.
 *
 * @param about a person or contact, or null for everything
 * @param grounds identifies the case
 */
@Schema(name = "Hold")
public record RetentionHold(
        UUID id,
        @Nullable UUID about,
        String grounds,
        UUID setBy,
        Instant setAt,
        @Nullable UUID liftedBy,
        @Nullable Instant liftedAt,
        @Nullable String liftedFor) {}
