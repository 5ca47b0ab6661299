package org.hito.integration.webhook;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Re-encrypts the stored webhook URLs and secrets at startup, if they do not match the configured encryption key. */
@Component
class WebhookReencryption implements SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookReencryption.class);

    private final WebhookTable table;
    private final WebhookCipher cipher;
    private final TransactionTemplate transaction;

    WebhookReencryption(WebhookTable table, WebhookCipher cipher, TransactionTemplate transaction) {
        this.table = table;
        this.cipher = cipher;
        this.transaction = transaction;
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (Webhook webhook : table.all()) {
            transaction.executeWithoutResult(status -> table.lock(webhook.id()).ifPresent(this::convert));
        }
    }

    private void convert(Webhook webhook) {
        String url = cipher.convert(webhook.id(), webhook.url());
        String secret = cipher.convert(webhook.id(), webhook.secret());
        if (!url.equals(webhook.url()) || !secret.equals(webhook.secret())) {
            table.setUrl(webhook.id(), url, webhook.origin());
            table.setSecret(webhook.id(), secret);
            LOG.info("The URL and the secret of {} were converted to the configured encryption key", webhook);
        }
        if (!cipher.canRead(webhook)) {
            LOG.warn("{} is paused: hito.webhooks.encryption-key is missing or is not its key", webhook);
        }
    }
}
