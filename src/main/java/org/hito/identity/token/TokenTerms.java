package org.hito.identity.token;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.identity.TokenArea;
import org.hito.identity.TokenScope;
import org.jspecify.annotations.Nullable;

/**
 * The validated properties of a new token.
 *
 * @param topics null for every topic, and for scopes other than WORKER
 * @param areas null for the whole API
 */
public record TokenTerms(
        UUID owner,
        @Nullable String name,
        TokenScope scope,
        Instant expiresAt,
        @Nullable List<String> topics,
        @Nullable List<TokenArea> areas) {

    /** A token that is not limited to some areas. */
    public TokenTerms(
            UUID owner, @Nullable String name, TokenScope scope, Instant expiresAt, @Nullable List<String> topics) {
        this(owner, name, scope, expiresAt, topics, null);
    }
}
