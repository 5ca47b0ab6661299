package org.hito.initiative;

import java.time.LocalDate;
import java.util.Optional;
import org.hito.platform.WorkingDays;

/**
 * Splits the postponement of a date into the delay that exists already and the days that are added to it, in working days.
 *
 * @param earliest the day that is expected without any added days
 */
public record DelaySplit(int existing, int added, LocalDate earliest) {

    /** Empty unless the new date is later than the planned one and no earlier than the expected one. */
    public static Optional<DelaySplit> of(LocalDate planned, LocalDate expected, LocalDate proposed, WorkingDays days) {
        LocalDate earliest = expected.isAfter(planned) ? expected : planned;
        return proposed.isAfter(planned) && !proposed.isBefore(earliest)
                ? Optional.of(new DelaySplit(days.shift(planned, earliest), days.shift(earliest, proposed), earliest))
                : Optional.empty();
    }

    public int total() {
        return existing + added;
    }
}
