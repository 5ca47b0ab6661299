package org.hito.assurance.search;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;

/**
 * The query parameters of a sample. The period ends yesterday by default, so that new decisions do not change the
 * sample.
 */
public record SampleQuery(
        @Nullable String of,
        @Nullable String seed,
        @Nullable Integer size,
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to) {

    public static final String EXPENSES = "expenses";
    private static final int SIZE = 10;

    public SampleCriteria asked(CommunityCalendar calendar) {
        if (of != null && !List.of("", "decisions", EXPENSES).contains(of)) {
            throw new BadInput("problem.bad-sample-subject");
        }
        LocalDate last = to == null ? calendar.today().minusDays(1) : to;
        return new SampleCriteria(
                EXPENSES.equals(of),
                seed == null ? "" : seed.strip(),
                Objects.requireNonNullElse(size, SIZE),
                from == null ? last.minusYears(1).plusDays(1) : from,
                last);
    }
}
