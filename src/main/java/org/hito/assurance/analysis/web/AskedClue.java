package org.hito.assurance.analysis.web;

import java.time.LocalDate;
import org.hito.assurance.analysis.Clue;
import org.hito.assurance.analysis.Clues;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;

/** The query parameters of the red flag list. The default period is the year up to today. */
record AskedClue(
        @Nullable Clue clue,
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to) {

    Clues.Asked on(LocalDate today) {
        LocalDate last = to == null ? today : to;
        return new Clues.Asked(
                clue == null ? Clue.SAME_PERSON : clue,
                from == null ? last.minusYears(1).plusDays(1) : from,
                last);
    }

    /** The same filter as a query string. */
    static String query(Clues.Asked asked) {
        return "clue=" + asked.clue() + "&from=" + asked.from() + "&to=" + asked.to();
    }
}
