package org.hito.assurance.search;

import java.time.LocalDate;
import java.util.Objects;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;

/**
 * The query parameters of a decision sample. The period ends yesterday by default, so that new decisions do not change the
 * sample.
 */
public record SampleQuery(
        @Nullable String seed,
        @Nullable Integer size,
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to) {

    private static final int SIZE = 10;

    public DecisionSample.Criteria asked(CommunityCalendar calendar) {
        LocalDate last = to == null ? calendar.today().minusDays(1) : to;
        return new DecisionSample.Criteria(
                seed == null ? "" : seed.strip(),
                Objects.requireNonNullElse(size, SIZE),
                from == null ? last.minusYears(1).plusDays(1) : from,
                last);
    }
}
