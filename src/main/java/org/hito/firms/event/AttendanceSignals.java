package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.leaving.EngagementSignal;
import org.hito.firms.leaving.EngagementSignal.Kind;
import org.hito.firms.leaving.EngagementSignalSource;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/**
 * Supplies event attendance as input for estimating which firms may leave: attending counts as a benefit, and declining as a
 * rejected offer.
 */
@Component
class AttendanceSignals implements EngagementSignalSource {

    private final FirmEventTable table;
    private final GuestTable guests;
    private final CommunityCalendar calendar;

    AttendanceSignals(FirmEventTable table, GuestTable guests, CommunityCalendar calendar) {
        this.table = table;
        this.guests = guests;
        this.calendar = calendar;
    }

    @Override
    public List<EngagementSignal> of(UUID initiative) {
        Map<UUID, FirmEvent> all =
                table.of(initiative).stream().collect(Collectors.toMap(FirmEvent::id, Function.identity()));
        return all.isEmpty()
                ? List.of()
                : guests.ofInitiative(initiative).stream()
                        .flatMap(it -> signals(Objects.requireNonNull(all.get(it.encounter())), it.guest()))
                        .toList();
    }

    private Stream<EngagementSignal> signals(FirmEvent firmEvent, Guest it) {
        if (it.wasThere()) {
            return Stream.of(new EngagementSignal(it.firm().id(), Kind.GOT, firmEvent.firstDay()));
        }
        return it.answer() == GuestAnswer.NO && it.answeredAt() != null
                ? Stream.of(new EngagementSignal(it.firm().id(), Kind.SAID_NO, calendar.dayOf(it.answeredAt())))
                : Stream.empty();
    }
}
