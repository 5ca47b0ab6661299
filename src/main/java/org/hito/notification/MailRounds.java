package org.hito.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.hito.notification.smtp.Masked;
import org.hito.platform.scheduling.Scheduling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The scheduled job that processes the outbox, queues due reminders and daily mails, and sends waiting mails. Any number of
 * instances may run it.
 */
@Component
@EnableConfigurationProperties(NotificationSettings.class)
class MailRounds {

    private static final Logger LOG = LoggerFactory.getLogger(MailRounds.class);
    private static final Duration SLOW = Duration.ofMinutes(1);

    private final Addressing addressing;
    private final Kinds kinds;
    private final Digests digests;
    private final Courier courier;
    private final Forgetting forgetting;
    private final NotificationSettings settings;
    private final boolean somewhere;
    private final Clock clock;
    private Instant slowAgain = Instant.EPOCH;

    MailRounds(
            Addressing addressing,
            Kinds kinds,
            Digests digests,
            Courier courier,
            Forgetting forgetting,
            NotificationSettings settings,
            ObjectProvider<MailDoor> door,
            Clock clock) {
        this.addressing = addressing;
        this.kinds = kinds;
        this.digests = digests;
        this.courier = courier;
        this.forgetting = forgetting;
        this.settings = settings;
        this.somewhere = door.getIfAvailable() != null;
        this.clock = clock;
    }

    /** Logs a failure itself, because the exception may contain addresses. */
    @Scheduled(
            initialDelayString = "${hito.mail.every:5s}",
            fixedDelayString = "${hito.mail.every:5s}",
            scheduler = Scheduling.FREQUENT)
    void roundIfEnabled() {
        if (!somewhere || !settings.scheduled()) {
            return;
        }
        try {
            round();
        } catch (RuntimeException e) {
            LOG.error("A round of mail failed: {}", Masked.cause(e));
        }
    }

    void round() {
        Instant now = clock.instant();
        if (!now.isBefore(slowAgain)) {
            slowAgain = now.plus(SLOW);
            slow();
        }
        addressing.all();
        courier.all();
    }

    /** The work that depends on the time rather than on events: reminders, daily mails and clean-up. */
    void slow() {
        kinds.remind();
        digests.write();
        forgetting.old();
    }
}
