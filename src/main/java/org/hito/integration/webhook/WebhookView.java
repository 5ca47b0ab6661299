package org.hito.integration.webhook;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A webhook without its credentials.
 *
 * @param origin the scheme, host and port of the URL
 * @param pauseReason null unless the status is PAUSED
 * @param retryAfter the receiver has asked for no request before this time; null if it has passed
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
        @Nullable PauseReason pauseReason,
        Instant createdAt,
        @Nullable Instant failingSince,
        @Nullable Instant retryAfter,
        int pending,
        int failed,
        List<String> may) {

    public enum PauseReason {
        ADMINISTRATOR,
        /** The receiver answered 410. */
        GONE,
        /** The encryption key of this instance is missing or wrong. */
        ENCRYPTION_KEY;

        /** Null if the webhook is not paused. */
        static @Nullable PauseReason of(Webhook webhook, WebhookCipher cipher) {
            if (!cipher.canRead(webhook)) {
                return ENCRYPTION_KEY;
            }
            if (!webhook.paused()) {
                return null;
            }
            return webhook.gone() ? GONE : ADMINISTRATOR;
        }
    }

    public enum WebhookStatus {
        ENABLED,
        FAILING,
        PAUSED
    }
}
