package org.hito.assurance.analysis;

import java.time.Duration;
import java.time.LocalDate;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Looks for clues in what is new every hour, so that no auditor waits for it, and in everything again after each start and once a day.
 */
@Component
class ClueClock {

    private static final Duration HOUR = Duration.ofHours(1);

    private final LookForClues look;
    private final CommunityCalendar calendar;
    private @Nullable LocalDate all;

    ClueClock(LookForClues look, CommunityCalendar calendar) {
        this.look = look;
        this.calendar = calendar;
    }

    @Scheduled(initialDelayString = "1m", fixedDelayString = "1h")
    void analyseNewEntries() {
        look.throughNew(HOUR);
    }

    @Scheduled(initialDelayString = "#{@wholeLooks.first(0)}", fixedDelayString = "1h")
    void onceADay() {
        LocalDate today = calendar.today();
        if (!today.equals(all)) {
            look.throughAll();
            all = today;
        }
    }
}
