package org.hito.integration.webhook;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param scheduled whether this instance sends [webhook](webhooks.md) deliveries
 * @param keep how long a finished delivery stays in the delivery log
 */
@ConfigurationProperties("hito.webhooks")
record WebhookSettings(@DefaultValue("true") boolean scheduled, @DefaultValue("30d") Duration keep) {}
