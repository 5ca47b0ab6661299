package org.hito.integration.webhook;

import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLException;
import org.hito.platform.outbound.GuardedHttp;
import org.hito.platform.outbound.PrivateAddressException;
import org.springframework.stereotype.Component;

/** Signs and posts one message, as Standard Webhooks specifies. Call it outside a transaction. */
@Component
class WebhookClient {

    /** Standard Webhooks recommends 15 to 30 seconds. */
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final GuardedHttp http;
    private final Clock clock;
    private final WebhookCipher cipher;

    WebhookClient(GuardedHttp http, Clock clock, WebhookCipher cipher) {
        this.http = http;
        this.clock = clock;
        this.cipher = cipher;
    }

    /** The caller has checked that {@link WebhookCipher#canRead} the webhook. */
    WebhookAttempt post(Webhook webhook, String messageId, String body) {
        long timestamp = clock.instant().getEpochSecond();
        HttpRequest request = HttpRequest.newBuilder(URI.create(decrypt(webhook, webhook.url())))
                .timeout(TIMEOUT)
                .header("Content-Type", webhook.format().contentType())
                .header("User-Agent", "Hito")
                .header("webhook-id", messageId)
                .header("webhook-timestamp", Long.toString(timestamp))
                .header("webhook-signature", sign(webhook, messageId, timestamp, body))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<InputStream> response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
            // Only the status and the headers count, and the body may never end.
            response.body().close();
            Instant retryAfter = response.headers()
                    .firstValue("Retry-After")
                    .map(it -> RetrySchedule.retryAfter(it, clock.instant()))
                    .orElse(null);
            return WebhookAttempt.answered(response.statusCode(), retryAfter);
        } catch (PrivateAddressException e) {
            return WebhookAttempt.unanswered(DeliveryFailure.PRIVATE_ADDRESS);
        } catch (UnknownHostException e) {
            return WebhookAttempt.unanswered(DeliveryFailure.UNKNOWN_HOST);
        } catch (HttpTimeoutException e) {
            return WebhookAttempt.unanswered(DeliveryFailure.TIMEOUT);
        } catch (SSLException e) {
            return WebhookAttempt.unanswered(DeliveryFailure.TLS);
        } catch (IOException e) {
            return WebhookAttempt.unanswered(DeliveryFailure.CONNECTION);
        }
    }

    private String decrypt(Webhook webhook, String stored) {
        return cipher.decrypt(webhook.id(), stored)
                .orElseThrow(() -> new IllegalStateException(webhook + " cannot be decrypted"));
    }

    private String sign(Webhook webhook, String messageId, long timestamp, String body) {
        try {
            return new com.standardwebhooks.Webhook(decrypt(webhook, webhook.secret()))
                    .sign(messageId, timestamp, body);
        } catch (EmptyWebhookSecretException | WebhookSigningException e) {
            throw new IllegalStateException(webhook + " has no usable secret", e);
        }
    }
}
