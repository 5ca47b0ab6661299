package org.hito.integration.webhook;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;

/**
 * A receiver of events, with its credentials. Pages and the API show a {@link WebhookView} instead.
 *
 * @param url as stored; {@link WebhookCipher} decrypts it and the secret
 * @param origin the scheme, host and port. The rest of the URL may be a credential
 * @param types event types, or patterns that end in a star
 * @param gone whether it is paused because the receiver answered 410
 * @param feedPosition the last event that was queued or skipped
 * @param failingSince the first failure after the last success
 * @param retryAfter the receiver asked for no request before this time
 */
public record Webhook(
        UUID id,
        String name,
        String url,
        String secret,
        String origin,
        List<String> types,
        WebhookFormat format,
        boolean paused,
        boolean gone,
        Instant createdAt,
        long feedPosition,
        @Nullable Instant failingSince,
        @Nullable Instant retryAfter) {

    static String originOf(String url) {
        URI uri = URI.create(url);
        return uri.getScheme() + "://" + uri.getRawAuthority();
    }

    String page() {
        return "/webhooks/" + id;
    }

    AuditEntry auditEntry(String event) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with("webhook", id.toString())
                .with("address", origin);
    }

    @Override
    public String toString() {
        return "Webhook " + id + " to " + origin;
    }
}
