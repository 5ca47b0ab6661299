package org.hito.identity.passkey;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A passkey, as shown to its owner. */
public record Passkey(
        UUID id, String label, Instant madeAt, @Nullable Instant usedAt) {}
