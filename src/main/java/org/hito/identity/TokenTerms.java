package org.hito.identity;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The validated properties of a new token.
 *
 * @param topics null for every topic, and for scopes other than WORKER
 */
public record TokenTerms(
        UUID owner, @Nullable String name, TokenScope scope, Instant expiresAt, @Nullable List<String> topics) {}
