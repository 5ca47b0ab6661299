package org.hito.assurance.search;

import java.time.LocalDate;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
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

        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate from,

        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate to) {

    public static final String EXPENSES = "expenses";
    public static final String GATES = "gates";
    private static final int SIZE = 10;

    public SampleCriteria asked(CommunityCalendar calendar) {

        LocalDate last = to == null ? calendar.today().minusDays(1) : to;
        return new SampleCriteria(
                subject(),
                seed == null ? "" : seed.strip(),
                Objects.requireNonNullElse(size, SIZE),
                from == null ? last.minusYears(1).plusDays(1) : from,
                last);
    }

    private SampleCriteria.Subject subject() {
        if (of == null || of.isEmpty()) {
            return SampleCriteria.Subject.DECISIONS;
        }
        return Stream.of(SampleCriteria.Subject.values())
                .filter(it -> it.parameter().equals(of))
                .findFirst()
                .orElseThrow(() -> new BadInput("problem.bad-sample-subject"));
    }
}
