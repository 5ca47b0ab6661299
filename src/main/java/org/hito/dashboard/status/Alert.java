package org.hito.dashboard.status;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/**
 * A problem that affects an initiative's status, such as an overdue action or a funding gap, before its severity is rated.
 *
 * @param extent calendar days overdue, or the unfunded percentage; 0 if the signal has no size
 * @param arguments for the signal's text; dates and amounts are formatted for the reader
 */
record Alert(Signal signal, long extent, AlertVisibility rule, String url, List<Object> arguments)
        implements StatusLine {

    /** An alert about a date that has passed. The date is the first argument of its text. */
    static Alert overdue(
            Signal signal, LocalDate due, LocalDate today, AlertVisibility rule, String url, Object... more) {
        List<Object> arguments = Stream.concat(Stream.of(due), Stream.of(more)).toList();
        return new Alert(signal, ChronoUnit.DAYS.between(due, today), rule, url, arguments);
    }

    @Override
    public String key() {
        return "health.reason." + signal;
    }
}
