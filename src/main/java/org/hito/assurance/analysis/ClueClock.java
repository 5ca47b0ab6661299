package org.hito.assurance.analysis;

import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.time.LocalDate;
import org.hito.audit.WholeLooks;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.RegularWork;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Looks for clues in what is new every hour, so that no auditor waits for it, and in everything again after each start and once a day.
 */
@Component
class ClueClock {

    private static final Duration FIRST = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);

    private final LookForClues look;
    private final CommunityCalendar calendar;
    private final WholeLooks looks;
    private final RegularWork work = new RegularWork("clues", "Histories could not be looked through for clues");
    private @Nullable LocalDate all;

    ClueClock(LookForClues look, CommunityCalendar calendar, WholeLooks looks) {
        this.looks = looks;
        this.look = look;
        this.calendar = calendar;
    }

    @EventListener
    void start(ApplicationReadyEvent event) {
        work.begin(FIRST, () -> look.throughNew(HOUR));
        work.begin(looks.first(0), this::onceADay);
    }

    private void onceADay() {
        LocalDate today = calendar.today();
        if (!today.equals(all)) {
            look.throughAll();
            all = today;
        }
    }

    @PreDestroy
    void stop() {
        work.stop();
    }
}
