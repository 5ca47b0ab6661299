package org.hito.audit.record;

import java.time.Duration;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Compares the records of past days with the audit log, for one minute every hour. */
@Component
class PastRecordCheckJob {

    private static final Duration IN_AN_HOUR = Duration.ofMinutes(1);

    private final PastRecordCheck records;

    PastRecordCheckJob(PastRecordCheck records) {
        this.records = records;
    }

    @Scheduled(initialDelayString = "#{@fullCheckSchedule.first(1)}", fixedDelayString = "1h")
    void compare() {
        records.check(IN_AN_HOUR);
    }
}
