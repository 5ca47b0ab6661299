package org.hito.integration.webhook;

import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.hito.audit.MessageHold;
import org.hito.platform.scheduling.Scheduling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.stereotype.Component;

/**
 * Sends due deliveries. Each busy webhook has a thread of its own, so a slow receiver delays no other. A claim in the database keeps
 * other instances away without holding a connection.
 */
@Component
@EnableConfigurationProperties(WebhookSettings.class)
class WebhookDispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookDispatcher.class);

    /** Without any webhook, only every 30th round looks for one that another instance has created. */
    private static final int IDLE_ROUNDS = 29;

    private final ExecutorService senders = Executors.newCachedThreadPool(new CustomizableThreadFactory("webhook-"));
    private final WebhookTable webhooks;
    private final WebhookDeliveryTable deliveries;
    private final WebhookDeliveryQueue queue;
    private final WebhookClient client;
    private final WebhookSettings settings;
    private final Clock clock;
    private final WebhookCipher cipher;
    private final MessageHold hold;
    private final AtomicBoolean woken = new AtomicBoolean();
    private int roundsToSkip;
    private boolean failureLogged;

    WebhookDispatcher(
            WebhookTable webhooks,
            WebhookDeliveryTable deliveries,
            WebhookDeliveryQueue queue,
            WebhookClient client,
            WebhookSettings settings,
            Clock clock,
            WebhookCipher cipher,
            MessageHold hold) {
        this.webhooks = webhooks;
        this.deliveries = deliveries;
        this.queue = queue;
        this.client = client;
        this.settings = settings;
        this.clock = clock;
        this.cipher = cipher;
        this.hold = hold;
    }

    @Scheduled(initialDelayString = "1s", fixedDelayString = "1s", scheduler = Scheduling.FREQUENT)
    void dispatchIfEnabled() {
        if (!settings.scheduled() || skipsRound()) {
            return;
        }
        try {
            dispatch();
            failureLogged = false;
        } catch (RuntimeException e) {
            // While the database is down, this fails every second.
            if (!failureLogged) {
                LOG.error("Dispatching webhooks failed. Further failures are not logged until it has worked again", e);
            }
            failureLogged = true;
        }
    }

    boolean skipsRound() {
        if (woken.getAndSet(false) || roundsToSkip == 0) {
            return false;
        }
        roundsToSkip--;
        return true;
    }

    /** Makes the next round run. Call it after a new webhook was committed. */
    void wake() {
        woken.set(true);
    }

    @Scheduled(initialDelayString = "20m", fixedDelayString = "1h")
    void deleteOldDeliveries() {
        deliveries.deleteFinished(clock.instant().minus(settings.keep()));
    }

    /** Queues new events and starts the senders. Returns without waiting for them. */
    List<CompletableFuture<Void>> dispatch() {
        List<Webhook> all = webhooks.all();
        roundsToSkip = all.isEmpty() ? IDLE_ROUNDS : 0;
        queue.fill(all);
        List<UUID> readable =
                all.stream().filter(cipher::canRead).map(Webhook::id).toList();
        if (readable.isEmpty() || hold.isActive()) {
            return List.of();
        }
        UUID claim = UUID.randomUUID();
        return webhooks.claimDue(readable, claim, clock.instant()).stream()
                .map(id -> CompletableFuture.runAsync(() -> sendDue(id, claim), senders))
                .toList();
    }

    private void sendDue(UUID id, UUID claim) {
        try {
            while (!senders.isShutdown()) {
                WebhookDelivery delivery =
                        deliveries.nextDue(id, clock.instant()).orElse(null);
                if (delivery == null) {
                    break;
                }
                Webhook webhook =
                        webhooks.renewClaim(id, claim, clock.instant()).orElse(null);
                if (webhook == null || !cipher.canRead(webhook)) {
                    break;
                }
                WebhookAttempt webhookAttempt = client.post(webhook, delivery.eventId(), delivery.body());
                if (Thread.currentThread().isInterrupted()) {
                    return;
                }
                queue.record(webhook, delivery, webhookAttempt);
            }
            webhooks.releaseClaim(id, claim);
        } catch (RuntimeException e) {
            LOG.error("Sending to webhook {} failed. It resumes automatically when the webhook's lock expires", id, e);
        }
    }

    /** A request that does not finish in time stays pending and is sent again. */
    @PreDestroy
    void stop() throws InterruptedException {
        senders.shutdown();
        if (!senders.awaitTermination(2, TimeUnit.SECONDS)) {
            senders.shutdownNow();
        }
    }
}
