package org.hito.creation.arrival;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import org.hito.form.FieldError;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.Answers;
import org.springframework.stereotype.Component;

/** Days on which something was decided before an initiative came here. */
@Component
class PassedDays {

    /** Days that cannot change places, as the forms ask for them. */
    private static final List<String> BEHIND =
            List.of("decidedM1", "decidedM2", "decidedM3", "launchedOn", "decidedM4");

    private final CommunityCalendar calendar;
    private final Clock clock;

    PassedDays(CommunityCalendar calendar, Clock clock) {
        this.calendar = calendar;
        this.clock = clock;
    }

    /** What lies behind happened in its order. */
    static List<FieldError> wrong(Answers answers) {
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

    /** Midday, so that the day is the same here and in UTC; of today what has passed. */
    Instant moment(LocalDate day) {
        Instant noon = calendar.at(day, LocalTime.NOON);
        Instant now = clock.instant();
        return noon.isAfter(now) ? now : noon;
    }
}
