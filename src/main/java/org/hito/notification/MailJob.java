package org.hito.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.hito.notification.smtp.MailErrorText;
import org.hito.platform.community.PublicUrl;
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
class MailJob {

    private static final Logger LOG = LoggerFactory.getLogger(MailJob.class);
    private static final Duration TIMED_WORK_INTERVAL = Duration.ofMinutes(1);

    private final OutboxProcessor outboxProcessor;
    private final NotificationKinds notificationKinds;
    private final DailyDigests dailyDigests;
    private final MailDispatcher mailDispatcher;
    private final MailCleanup mailCleanup;
    private final NotificationSettings settings;
    private final PublicUrl publicUrl;
    private final boolean hasTransport;
    private final Clock clock;
    private Instant nextTimedWork = Instant.EPOCH;

    MailJob(
            OutboxProcessor outboxProcessor,
            NotificationKinds notificationKinds,
            DailyDigests dailyDigests,
            MailDispatcher mailDispatcher,
            MailCleanup mailCleanup,
            NotificationSettings settings,
            PublicUrl publicUrl,
            ObjectProvider<MailTransport> transport,
            Clock clock) {
        this.outboxProcessor = outboxProcessor;
        this.notificationKinds = notificationKinds;
        this.dailyDigests = dailyDigests;
        this.mailDispatcher = mailDispatcher;
        this.mailCleanup = mailCleanup;
        this.settings = settings;
        this.publicUrl = publicUrl;
        this.hasTransport = transport.getIfAvailable() != null;
        this.clock = clock;
    }

    /** Logs a failure itself, because the exception may contain addresses. */
    @Scheduled(
            initialDelayString = "${hito.mail.every:5s}",
            fixedDelayString = "${hito.mail.every:5s}",
            scheduler = Scheduling.FREQUENT)
    void runIfEnabled() {
        if (!hasTransport || !settings.scheduled()) {
            return;
        }
        try {
            Instant now = clock.instant();
            if (!now.isBefore(nextTimedWork)) {
                nextTimedWork = now.plus(TIMED_WORK_INTERVAL);
                runTimedWork();
            }
            run();
        } catch (RuntimeException e) {
            LOG.error("The mail job failed, and runs again at its next interval: {}", MailErrorText.cause(e));
        }
    }

    /** Turns the events in the outbox into mails, and sends the mails that are due. */
    void run() {
        if (publicUrl.mailWaits()) {
            return;
        }
        outboxProcessor.processAll();
        mailDispatcher.sendDue();
    }

    /** The work that depends on the time rather than on events: reminders, daily mails and clean-up. */
    void runTimedWork() {
        notificationKinds.remind();
        dailyDigests.write();
        mailCleanup.deleteExpired();
    }
}
