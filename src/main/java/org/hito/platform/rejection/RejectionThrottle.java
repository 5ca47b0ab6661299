package org.hito.platform.rejection;

import java.time.Instant;
import java.util.List;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.MovableClock;
import org.hito.platform.problem.RejectionLog;
import org.hito.platform.rejection.RejectionCounts.Rejection;
import org.hito.platform.rejection.RejectionCounts.Summary;
import org.hito.platform.scheduling.Scheduling;
import org.hito.platform.servlet.LimitSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Writes rejections to the audit log. A flood of them becomes one summary entry once its time window has ended. */
@Component
class RejectionThrottle {

    private static final Logger LOG = LoggerFactory.getLogger(RejectionThrottle.class);

    private final RejectionLog log;
    private final CurrentUser currentUser;
    private final MovableClock clock;
    private final RejectionCounts counts;
    private volatile boolean closing;

    RejectionThrottle(RejectionLog log, CurrentUser currentUser, MovableClock clock, LimitSettings settings) {
        this.log = log;
        this.currentUser = currentUser;
        this.clock = clock;
        counts = new RejectionCounts(settings.identicalRefusals(), settings.refusalsPerPerson());
    }

    void record(Rejection it) {
        Instant now = clock.present();
        write(counts.closeExpired(now));
        // during shutdown nothing would write the summary
        if (closing || counts.admit(it, now)) {
            log.logRejection(it.problem(), it.method(), it.path(), it.detail(), it.figures(), it.origin());
        }
    }

    @Scheduled(initialDelayString = "1m", fixedDelayString = "1m", scheduler = Scheduling.FREQUENT)
    void summariseExpired() {
        write(counts.closeExpired(clock.present()));
    }

    /** The event comes before the last checkpoint is signed and before the database stops. */
    @EventListener(ContextClosedEvent.class)
    void summariseAll() {
        closing = true;
        write(counts.closeAll());
    }

    private void write(List<Summary> summaries) {
        for (Summary summary : summaries) {
            Rejection it = summary.first();
            try {
                currentUser.as(ActingUser.person(it.person()), () -> {
                    log.logSummary(
                            it.problem(),
                            it.method(),
                            it.path(),
                            it.detail(),
                            it.figures(),
                            it.origin(),
                            summary.repeats());
                    return summary;
                });
            } catch (RuntimeException e) {
                LOG.error(
                        "{} rejected requests of user {} could not be written to the audit log",
                        summary.repeats().count(),
                        it.person(),
                        e);
            }
        }
    }
}
