package org.hito.notification;

import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.springframework.stereotype.Component;

/** Calculates when reminders and the daily mail are due on working days, in the community's time zone. */
@Component
class DailyMailSchedule {

    private final WorkingDays days;
    private final NotificationSettings settings;
    private final CommunityCalendar calendar;

    DailyMailSchedule(WorkingDays days, NotificationSettings settings, CommunityCalendar calendar) {
        this.days = days;
        this.settings = settings;
        this.calendar = calendar;
    }

    /** The latest such time up to now. */
    Instant last(Instant now) {
        LocalDate day = calendar.dayOf(now);
        if (now.isBefore(of(day))) {
            day = day.minusDays(1);
        }
        while (!days.isWorkingDay(day)) {
            day = day.minusDays(1);
        }
        return of(day);
    }

    private Instant of(LocalDate day) {
        return calendar.at(day, settings.dailyAt());
    }
}
