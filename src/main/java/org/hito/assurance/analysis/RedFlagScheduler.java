package org.hito.assurance.analysis;

import java.time.Duration;
import java.time.LocalDate;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Scans new audit entries for red flags (entries that auditors should examine) every hour, so that auditors do not have
 * to wait. Rescans all entries after each start and once a day.
 */
@Component
class RedFlagScheduler {

    private static final Duration HOUR = Duration.ofHours(1);

    private final RedFlagScanner scanner;
    private final CommunityCalendar calendar;
    private @Nullable LocalDate all;

    RedFlagScheduler(RedFlagScanner scanner, CommunityCalendar calendar) {
        this.scanner = scanner;
        this.calendar = calendar;
    }

    @Scheduled(initialDelayString = "1m", fixedDelayString = "1h")
    void analyseNewEntries() {
        scanner.scanNew(HOUR);
    }

    @Scheduled(initialDelayString = "#{@fullCheckSchedule.first(0)}", fixedDelayString = "1h")
    void onceADay() {
        LocalDate today = calendar.today();
        if (!today.equals(all)) {
            scanner.scanAll();
            all = today;
        }
    }
}
