package org.hito.identity;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.hito.platform.idempotency.KeyNamespace;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;

/**
 * What an API token may do.
 *
 * @param topics the external task topics of a WORKER token, or null for every topic
 * @param areas null if the token is not limited to some
 */
public record TokenGrant(
        UUID id,
        TokenScope scope,
        @Nullable List<String> topics,
        @Nullable List<TokenArea> areas) implements KeyNamespace {

    @Override
    public String keyNamespace() {
        return scope == TokenScope.WRITE ? "" : ":" + scope + (topics == null ? "" : new TreeSet<>(topics));
    }

    /** The grant of the current request's token. Empty in a browser session. */
    public static Optional<TokenGrant> current() {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        return authentication != null && authentication.getDetails() instanceof TokenGrant grant
                ? Optional.of(grant)
                : Optional.empty();
    }

    /** Whether this is a WORKER token for the topic. */
    public boolean covers(String topic) {
        return scope == TokenScope.WORKER && (topics == null || topics.contains(topic));
    }
}
