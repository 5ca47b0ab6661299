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
import javax.net.ssl.SSLException;
import org.hito.platform.network.GuardedHttp;
import org.hito.platform.network.PrivateAddressException;
import org.springframework.stereotype.Component;

/** Signs and posts one message, as Standard Webhooks specifies. Call it outside a transaction. */
@Component
class WebhookClient {

    private final GuardedHttp http;
    private final Clock clock;

    WebhookClient(GuardedHttp http, Clock clock) {
        this.http = http;
        this.clock = clock;
    }

    Attempt post(Webhook webhook, String messageId, String body) {
        long timestamp = clock.instant().getEpochSecond();
        HttpRequest request = HttpRequest.newBuilder(URI.create(webhook.url()))
                .header("Content-Type", webhook.format().contentType())
                .header("User-Agent", "Hito")
                .header("webhook-id", messageId)
                .header("webhook-timestamp", Long.toString(timestamp))
                .header("webhook-signature", sign(webhook, messageId, timestamp, body))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<InputStream> response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
            // Only the status counts, and the body may never end.
            response.body().close();
            return Attempt.answered(response.statusCode());
        } catch (PrivateAddressException e) {
            return Attempt.unanswered(DeliveryFailure.PRIVATE_ADDRESS);
        } catch (UnknownHostException e) {
            return Attempt.unanswered(DeliveryFailure.UNKNOWN_HOST);
        } catch (HttpTimeoutException e) {
            return Attempt.unanswered(DeliveryFailure.TIMEOUT);
        } catch (SSLException e) {
            return Attempt.unanswered(DeliveryFailure.TLS);
        } catch (IOException e) {
            return Attempt.unanswered(DeliveryFailure.CONNECTION);
        }
    }

    private static String sign(Webhook webhook, String messageId, long timestamp, String body) {
        try {
            return new com.standardwebhooks.Webhook(webhook.secret()).sign(messageId, timestamp, body);
        } catch (EmptyWebhookSecretException | WebhookSigningException e) {
            throw new IllegalStateException(webhook + " has no usable secret", e);
        }
    }
}
