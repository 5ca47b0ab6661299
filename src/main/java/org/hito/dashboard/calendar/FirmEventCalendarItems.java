package org.hito.dashboard.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.dashboard.calendar.CalendarItem.Kind;
import org.hito.firms.event.Encounter;
import org.hito.firms.event.EncounterStatus;
import org.hito.firms.event.Encounters;
import org.springframework.stereotype.Component;

/** Loads one calendar entry for each day of the firm events that the current user helps to organise. */
@Component
class FirmEventCalendarItems {
    private final Encounters encounters;

    FirmEventCalendarItems(Encounters encounters) {
        this.encounters = encounters;
    }

    Stream<CalendarItem> between(LocalDate from, LocalDate to) {
        return encounters.organised(from, to).stream()
                .filter(it -> it.status() != EncounterStatus.CALLED_OFF)
                .flatMap(FirmEventCalendarItems::days);
    }

    private static Stream<CalendarItem> days(Encounter it) {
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
