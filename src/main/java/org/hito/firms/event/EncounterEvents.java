package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.leaving.FirmEvent;
import org.hito.firms.leaving.FirmEvent.Kind;
import org.hito.firms.leaving.FirmEvents;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Supplies engagement signals from firm events: attending counts as a benefit, and declining as a rejected offer. */
@Component
class EncounterEvents implements FirmEvents {

    private final EncounterTable table;
    private final GuestTable guests;
    private final CommunityCalendar calendar;

    EncounterEvents(EncounterTable table, GuestTable guests, CommunityCalendar calendar) {
        this.table = table;
        this.guests = guests;
        this.calendar = calendar;
    }

    @Override
    public List<FirmEvent> of(UUID initiative) {
        Map<UUID, Encounter> all =
                table.of(initiative).stream().collect(Collectors.toMap(Encounter::id, Function.identity()));
        return all.isEmpty()
                ? List.of()
                : guests.ofInitiative(initiative).stream()
                        .flatMap(it -> told(Objects.requireNonNull(all.get(it.encounter())), it.guest()))
                        .toList();
    }

    private Stream<FirmEvent> told(Encounter encounter, Guest it) {
        if (it.wasThere()) {
            return Stream.of(new FirmEvent(it.firm().id(), Kind.GOT, encounter.firstDay()));
        }
        return it.answer() == GuestAnswer.NO && it.answeredAt() != null
                ? Stream.of(new FirmEvent(it.firm().id(), Kind.SAID_NO, calendar.dayOf(it.answeredAt())))
                : Stream.empty();
    }
}
