package org.hito.integration.webhook;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param scheduled whether this instance sends [webhook](../integrating/webhooks.md) deliveries
 * @param keep how long a finished delivery stays in the delivery log
 * @param encryptionKey a random text of at least 32 characters that [encrypts](../integrating/webhooks.md#encrypt-urls-and-secrets) the URLs and secrets of
 *     webhooks. All instances need the same one
 * @param previousEncryptionKey the former key, for the one start that replaces or removes it
 */
@ConfigurationProperties("hito.webhooks")
record WebhookSettings(
        @DefaultValue("true") boolean scheduled,
        @DefaultValue("30d") Duration keep,
        @DefaultValue("") String encryptionKey,
        @DefaultValue("") String previousEncryptionKey) {

    /** Omits the keys. */
    @Override
    public String toString() {
        return "WebhookSettings[scheduled=" + scheduled + ", keep=" + keep + "]";
    }
}
