package org.hito.initiative.schedule;

import java.time.LocalDate;
import java.util.Optional;
import org.hito.platform.community.WorkingDays;

/**
 * Splits the postponement of a milestone or an annual plan's action into three numbers of working days: the delay so
 * far, the further delay that is forecast, and the extra days that the new date adds.
 *
 * @param existing the delay until today, as every list shows it
 * @param forecast the further delay that the remaining work is expected to cause
 * @param earliest the day that is expected without any added days
 */
public record PostponementBreakdown(int existing, int forecast, int added, LocalDate earliest) {

    /** Empty unless the new date is later than the planned one and no earlier than the expected one. */
    public static Optional<PostponementBreakdown> of(
            LocalDate planned, LocalDate today, LocalDate expected, LocalDate proposed, WorkingDays days) {
        LocalDate earliest = expected.isAfter(planned) ? expected : planned;
        if (!proposed.isAfter(planned) || proposed.isBefore(earliest)) {
            return Optional.empty();
        }
        // A delay of only days off counts as one day, which the other parts must not count again.
        int existing = days.late(planned, today);
        int forecast = Math.max(0, days.shift(planned, earliest) - existing);
        int added = Math.max(0, days.shift(planned, proposed) - existing - forecast);
        return Optional.of(new PostponementBreakdown(existing, forecast, added, earliest));
    }

    public int total() {
        return existing + forecast + added;
    }
}
