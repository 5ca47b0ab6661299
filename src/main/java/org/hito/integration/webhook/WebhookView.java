package org.hito.integration.webhook;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A webhook without its credentials.
 *
 * @param origin the scheme, host and port of the URL
 * @param pending the number of deliveries that wait for an attempt
 * @param failed the number of deliveries whose retries have ended
 */
public record WebhookView(
        UUID id,
        String name,
        String origin,
        List<String> types,
        WebhookFormat format,
        WebhookStatus status,
        Instant createdAt,
        @Nullable Instant failingSince,
        int pending,
        int failed,
        List<String> may) {

    public enum WebhookStatus {
        ENABLED,
        FAILING,
        PAUSED
    }
}
