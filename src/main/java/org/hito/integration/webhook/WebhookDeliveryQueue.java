package org.hito.integration.webhook;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.hito.audit.AuditLog;
import org.hito.integration.event.Event;
import org.hito.integration.event.EventFeed;
import org.hito.integration.event.EventTypes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Queues new events for delivery to webhooks, and records the result of each attempt. */
@Component
class WebhookDeliveryQueue {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookDeliveryQueue.class);
    private static final int BATCH = 200;

    private final EventFeed feed;
    private final WebhookMessages messages;
    private final WebhookTable webhooks;
    private final WebhookDeliveryTable deliveries;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final AuditLog auditLog;

    WebhookDeliveryQueue(
            EventFeed feed,
            WebhookMessages messages,
            WebhookTable webhooks,
            WebhookDeliveryTable deliveries,
            TransactionTemplate transaction,
            Clock clock,
            AuditLog auditLog) {
        this.feed = feed;
        this.messages = messages;
        this.webhooks = webhooks;
        this.deliveries = deliveries;
        this.transaction = transaction;
        this.clock = clock;
        this.auditLog = auditLog;
    }

    /** Queues the next events of the feed. Webhooks at the same position share one read. */
    void fill(List<Webhook> all) {
        all.stream().collect(Collectors.groupingBy(Webhook::feedPosition)).forEach((position, group) -> {
            List<Event> events = feed.after(position, BATCH);
            if (!events.isEmpty()) {
                group.forEach(webhook -> transaction.executeWithoutResult(status -> enqueue(webhook, events)));
            }
        });
    }

    private void enqueue(Webhook webhook, List<Event> events) {
        if (!webhooks.advance(webhook, events.getLast().position())) {
            return;
        }
        Instant now = clock.instant();
        for (Event event : events) {
            if (webhook.types().stream().anyMatch(pattern -> EventTypes.matches(pattern, event.type()))) {
                deliveries.add(webhook.id(), messages.of(webhook, event), now);
            }
        }
    }

    /**
     * Does nothing if the webhook was deleted during the attempt. If it got another URL, a failure is dropped, so that the new
     * receiver gets the delivery at once.
     */
    void record(Webhook sentTo, WebhookDelivery delivery, WebhookAttempt webhookAttempt) {
        transaction.executeWithoutResult(status -> webhooks.lock(sentTo.id())
                .filter(webhook -> webhookAttempt.succeeded() || webhook.url().equals(sentTo.url()))
                .ifPresent(webhook -> {
                    Instant now = clock.instant();
                    deliveries.recordAttempt(
                            delivery.id(), webhookAttempt, now, retryAt(delivery, webhookAttempt, now));
                    if (!webhookAttempt.succeeded()) {
                        continueOutage(webhook, webhookAttempt, now);
                    }
                    follow(webhook, webhookAttempt);
                }));
    }

    /** Logs a test message, which is not retried. The caller has locked the webhook. */
    WebhookDelivery recordTest(Webhook webhook, WebhookMessages.Message message, WebhookAttempt webhookAttempt) {
        follow(webhook, webhookAttempt);
        Instant now = clock.instant();
        return deliveries.recordAttempt(deliveries.add(webhook.id(), message, now), webhookAttempt, now, null);
    }

    private static @Nullable Instant retryAt(WebhookDelivery delivery, WebhookAttempt webhookAttempt, Instant now) {
        Instant planned = RetrySchedule.nextAttempt(Objects.requireNonNullElse(delivery.failingSince(), now), now);
        Instant requested = webhookAttempt.retryAfter();
        return planned != null && requested != null && requested.isAfter(planned) ? requested : planned;
    }

    /** Applies what an answer means for all deliveries of the webhook. */
    private void follow(Webhook webhook, WebhookAttempt webhookAttempt) {
        Instant retryAfter = webhookAttempt.retryAfter();
        if (webhookAttempt.succeeded()) {
            endOutage(webhook);
        } else if (webhookAttempt.gone() && !webhook.paused()) {
            LOG.warn("{} is paused, because its receiver answered 410 Gone", webhook);
            webhooks.pauseAsGone(webhook.id());
            auditLog.record(webhook.auditEntry(IntegrationAuditEvents.WEBHOOK_GONE));
        } else if (retryAfter != null) {
            webhooks.setRetryAfter(webhook.id(), retryAfter);
        }
    }

    private void continueOutage(Webhook webhook, WebhookAttempt webhookAttempt, Instant now) {
        Instant since = webhook.failingSince();
        if (since == null) {
            LOG.warn("{} is failing: {}", webhook, webhookAttempt);
            since = now;
        }
        webhooks.markFailing(webhook.id(), since, RetrySchedule.nextProbe(since, now));
    }

    private void endOutage(Webhook webhook) {
        Instant since = webhook.failingSince();
        if (since != null || webhook.retryAfter() != null) {
            webhooks.markRecovered(webhook.id());
        }
        if (since != null) {
            deliveries.releaseBacklog(webhook.id(), since);
        }
    }
}
