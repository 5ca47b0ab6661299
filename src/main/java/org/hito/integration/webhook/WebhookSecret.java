package org.hito.integration.webhook;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.UUID;
import org.hito.platform.Secret;

/** A new signing secret of the webhook with this id. It is shown once. */
public record WebhookSecret(UUID id, @Secret String secret) {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int KEY_BYTES = 32;

    static WebhookSecret generate(UUID webhook) {
        byte[] key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        return new WebhookSecret(webhook, "whsec_" + Base64.getEncoder().encodeToString(key));
    }

    @Override
    public String toString() {
        return "Secret of webhook " + id;
    }
}
