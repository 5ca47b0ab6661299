package org.hito.firms.event;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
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

    private final GuestTable guests;
    private final CommunityCalendar calendar;

    AttendanceSignals(GuestTable guests, CommunityCalendar calendar) {
        this.guests = guests;
        this.calendar = calendar;
    }

    @Override
    public List<EngagementSignal> of(UUID initiative) {
        return guests.ofInitiative(initiative).stream()
                .flatMap(it -> signals(it.day(), it.guest()))
                .toList();
    }

    private Stream<EngagementSignal> signals(LocalDate day, Guest it) {
        if (it.wasThere()) {
            return Stream.of(new EngagementSignal(it.firm().id(), Kind.GOT, day));
        }
        return it.answer() == GuestAnswer.NO && it.answeredAt() != null
                ? Stream.of(new EngagementSignal(it.firm().id(), Kind.SAID_NO, calendar.dayOf(it.answeredAt())))
                : Stream.empty();
    }
}
