package org.hito.assurance.analysis.web;

import io.swagger.v3.oas.annotations.Parameter;
import java.time.LocalDate;
import org.hito.assurance.analysis.RedFlag;
import org.hito.assurance.analysis.RedFlags;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;

/** The query parameters of the red flag list. The default period is the year up to today. */
record RedFlagQuery(
        @Nullable RedFlag clue,

        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate from,

        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate to,

        @Parameter(description = "Applies to `LATE`: the most days or the largest amount first")
        RedFlags.@Nullable Sort sort) {

    RedFlags.Filter on(LocalDate today) {
        LocalDate last = to == null ? today : to;
        return new RedFlags.Filter(
                clue == null ? RedFlag.SAME_PERSON : clue,
                from == null ? last.minusYears(1).plusDays(1) : from,
                last,
                sort == null || clue != RedFlag.LATE ? RedFlags.Sort.NEWEST : sort);
    }

    /** The same filter as a query string. */
    static String query(RedFlags.Filter filter) {
        return "clue=" + filter.clue() + "&from=" + filter.from() + "&to=" + filter.to()
                + (filter.sort() == RedFlags.Sort.NEWEST ? "" : "&sort=" + filter.sort());
    }
}
