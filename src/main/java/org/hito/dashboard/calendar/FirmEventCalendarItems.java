package org.hito.dashboard.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.dashboard.calendar.CalendarItem.Kind;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventStatus;
import org.hito.firms.event.FirmEvents;
import org.springframework.stereotype.Component;

/** Loads one calendar entry for each day of the firm events that the current user helps to organise. */
@Component
class FirmEventCalendarItems {
    private final FirmEvents firmEvents;

    FirmEventCalendarItems(FirmEvents firmEvents) {
        this.firmEvents = firmEvents;
    }

    Stream<CalendarItem> between(LocalDate from, LocalDate to) {
        return firmEvents.organised(from, to).stream()
                .filter(it -> it.status() != FirmEventStatus.CALLED_OFF)
                .flatMap(FirmEventCalendarItems::days);
    }

    private static Stream<CalendarItem> days(FirmEvent it) {
        List<LocalDate> days =
                it.firstDay().datesUntil(it.lastDay().plusDays(1)).toList();
        return IntStream.range(0, days.size())
                .mapToObj(n -> new CalendarItem(
                        Kind.ENCOUNTER,
                        "encounter-" + it.id() + (n == 0 ? "" : "-" + n),
                        days.get(n),
                        null,
                        null,
                        it.name() + ", " + it.place(),
                        "/encounters/" + it.id(),
                        !it.open()));
    }
}
