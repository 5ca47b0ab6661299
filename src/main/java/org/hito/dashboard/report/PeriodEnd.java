package org.hito.dashboard.report;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.springframework.stereotype.Component;

/** Reads the records as they were stored at the end of a report's period. */
@Component
class PeriodEnd {

    private final AsOfReader asOf;
    private final CommunityCalendar calendar;

    PeriodEnd(AsOfReader asOf, CommunityCalendar calendar) {
        this.asOf = asOf;
        this.calendar = calendar;
    }

    boolean isPast(ReportPeriod period) {
        return period.to().isBefore(calendar.today());
    }

    /** Empty if the period ends today, or before Hito began to keep earlier states. */
    <T> Optional<T> read(ReportPeriod period, Supplier<T> work) {
        Instant end = calendar.startOf(period.to().plusDays(1)).minusMillis(1);
        if (!isPast(period)
                || RequestCache.read(new HistoryStart(), asOf::historyStart).isAfter(end)) {
            return Optional.empty();
        }
        List<T> result = new ArrayList<>();
        asOf.read(end, () -> result.add(work.get()));
        return result.stream().findFirst();
    }

    private record HistoryStart() {}

    /** Also empty if the period ends with its year, for which all changes of that year's plan count. */
    <T> Optional<T> readInYear(ReportPeriod period, Supplier<T> work) {
        return period.endsYear() ? Optional.empty() : read(period, work);
    }
}
