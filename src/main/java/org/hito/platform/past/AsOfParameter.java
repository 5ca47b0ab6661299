package org.hito.platform.past;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.layout.AsOfPaths;
import org.hito.platform.problem.BadInput;
import org.springframework.stereotype.Component;

/** Parses a request's {@code ?at=} parameter: a date, meaning the end of that day, or a timestamp. */
@Component
class AsOfParameter {

    private static final Set<String> READING = Set.of("GET", "HEAD");
    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");

    private final CommunityCalendar calendar;
    private final Clock clock;

    AsOfParameter(CommunityCalendar calendar, Clock clock) {
        this.calendar = calendar;
        this.clock = clock;
    }

    static boolean isPresent(HttpServletRequest request) {
        return request.getQueryString() != null
                && READING.contains(request.getMethod())
                && request.getParameter(AsOfPaths.AT) != null
                && !request.getParameter(AsOfPaths.AT).isBlank();
    }

    /** Returns the requested time if it is in the past. */
    Optional<Instant> past(HttpServletRequest request) {
        return Optional.of(moment(request.getParameter(AsOfPaths.AT).strip()))
                .filter(it -> it.isBefore(clock.instant()));
    }

    private Instant moment(String typed) {
        try {
            if (DAY.matcher(typed).matches()) {
                LocalDate day = LocalDate.parse(typed);
                if (day.isAfter(calendar.today())) {
                    throw new BadInput("problem.past-to-come");
                }
                return calendar.endOf(day);
            }
            // an unencoded plus sign arrives as a space
            return OffsetDateTime.parse(typed.replace(' ', '+')).toInstant();
        } catch (DateTimeException e) {
            throw new BadInput("problem.past-unreadable");
        }
    }
}
