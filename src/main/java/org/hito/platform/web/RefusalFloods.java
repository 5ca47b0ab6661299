package org.hito.platform.web;

import java.time.Instant;
import java.util.List;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.platform.MovableClock;
import org.hito.platform.RefusalLog;
import org.hito.platform.scheduling.Scheduling;
import org.hito.platform.web.RefusalCounts.Refusal;
import org.hito.platform.web.RefusalCounts.Summary;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Writes rejections to the audit log. A flood of them becomes one summary entry once its time window has ended. */
@Component
class RefusalFloods {

    private static final Logger LOG = LoggerFactory.getLogger(RefusalFloods.class);

    private final RefusalLog log;
    private final CurrentActor currentActor;
    private final MovableClock clock;
    private final RefusalCounts counts;
    private volatile boolean closing;

    RefusalFloods(RefusalLog log, CurrentActor currentActor, MovableClock clock, LimitSettings settings) {
        this.log = log;
        this.currentActor = currentActor;
        this.clock = clock;
        counts = new RefusalCounts(settings.identicalRefusals(), settings.refusalsPerPerson());
    }

    void record(Refusal it) {
        Instant now = clock.present();
        write(counts.closeExpired(now));
        // during shutdown nothing would write the summary
        if (closing || counts.admit(it, now)) {
            log.refused(it.problem(), it.method(), it.path(), it.detail(), it.figures(), it.origin());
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
            Refusal it = summary.first();
            try {
                currentActor.as(Actor.person(it.person()), () -> {
                    log.summarised(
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
                        "{} refusals of person {} could not be recorded",
                        summary.repeats().count(),
                        it.person(),
                        e);
            }
        }
    }
}
