package org.hito.integration.webhook;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.integration.webhook.WebhookDeliveryTable.Backlog;
import org.hito.integration.webhook.WebhookView.PauseReason;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Reports webhooks that fail, or that Hito has paused, on the administrators' start page, on the incidents page and as metrics. */
@Component
public class WebhookAlerts implements PendingActions, MeterBinder {

    /** A receiver that only restarts needs nobody's attention. */
    private static final Duration REPORTED_AFTER = Duration.ofMinutes(1);

    private final WebhookDeliveryTable deliveries;
    private final People people;
    private final Clock clock;
    private final WebhookCipher cipher;

    WebhookAlerts(WebhookDeliveryTable deliveries, People people, Clock clock, WebhookCipher cipher) {
        this.deliveries = deliveries;
        this.people = people;
        this.clock = clock;
        this.cipher = cipher;
    }

    @Override
    public List<PendingAction> mine() {
        if (!people.current().has(Role.ADMINISTRATOR)) {
            return List.of();
        }
        return deliveries.backlogs(null).stream()
                .filter(this::isFailing)
                .map(it -> new PendingAction(
                        alertKey(it.webhook()),
                        Map.of("name", it.webhook().name(), "count", String.valueOf(it.pending() + it.failed())),
                        it.webhook().page()))
                .toList();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        List<Backlog> all = deliveries.backlogs(null);
        Gauge.builder(
                        "hito.webhooks.failing",
                        () -> all.stream().filter(this::isFailing).count())
                .description(
                        "Webhooks with a delivery that has been failing for a minute or more, or that Hito has paused.")
                .register(registry);
        Gauge.builder(
                        "hito.webhooks.undelivered",
                        () -> all.stream()
                                .mapToInt(it -> it.pending() + it.failed())
                                .sum())
                .description("Webhook deliveries that are pending or have failed.")
                .register(registry);
    }

    private boolean isFailing(Backlog backlog) {
        Instant since = backlog.failingSince();
        PauseReason pause = PauseReason.of(backlog.webhook(), cipher);
        if (pause != null) {
            return pause != PauseReason.ADMINISTRATOR;
        }
        return since != null && !clock.instant().isBefore(since.plus(REPORTED_AFTER));
    }

    private String alertKey(Webhook webhook) {
        return PauseReason.of(webhook, cipher) == null ? "webhooks.alert" : "webhooks.alert.paused";
    }
}
