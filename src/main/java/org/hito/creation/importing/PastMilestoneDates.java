package org.hito.creation.importing;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import org.hito.form.FieldError;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.form.Answers;
import org.springframework.stereotype.Component;

/** Validates and converts the decision dates of the milestones that an initiative passed before it was imported into Hito. */
@Component
class PastMilestoneDates {

    /** The date fields that must be in this order. */
    private static final List<String> BEHIND =
            List.of("decidedM1", "decidedM2", "decidedM3", "launchedOn", "decidedM4");

    private final CommunityCalendar calendar;
    private final Clock clock;

    PastMilestoneDates(CommunityCalendar calendar, Clock clock) {
        this.calendar = calendar;
        this.clock = clock;
    }

    /** Returns an error for each date that is out of order. */
    static List<FieldError> orderErrors(Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        LocalDate before = null;
        for (String field : BEHIND) {
            if (before != null) {
                errors.addAll(answers.notBefore(field, before));
            }
            before = answers.day(field).orElse(before);
        }
        return errors;
    }

    /** Returns noon of that day, so that the date is the same locally and in UTC, but never a time in the future. */
    Instant moment(LocalDate day) {
        Instant noon = calendar.at(day, LocalTime.NOON);
        Instant now = clock.instant();
        return noon.isAfter(now) ? now : noon;
    }
}
