package org.hito.firms.portal;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventStatus;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.Guest;
import org.hito.firms.event.Meeting;
import org.hito.firms.portal.OwnFirmEvent.OwnMeeting;
import org.hito.firms.question.FirmAnswerLinks;
import org.hito.firms.question.FirmQuestion;
import org.hito.initiative.Initiatives;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Lists the current and upcoming firm events to which a firm is invited. */
@Component
class OwnFirmEvents {

    private final FirmAnswerLinks firmAnswerLinks;
    private final FirmEvents firmEvents;
    private final Initiatives initiatives;
    private final CommunityCalendar calendar;

    OwnFirmEvents(
            FirmAnswerLinks firmAnswerLinks,
            FirmEvents firmEvents,
            Initiatives initiatives,
            CommunityCalendar calendar) {
        this.firmAnswerLinks = firmAnswerLinks;
        this.firmEvents = firmEvents;
        this.initiatives = initiatives;
        this.calendar = calendar;
    }

    /** Sorted by start date. */
    List<OwnFirmEvent> of(UUID firm) {
        return firmAnswerLinks.invitations(firm).stream()
                .flatMap(it -> toView(it, firmEvents.known(Objects.requireNonNull(it.encounter())), firm).stream())
                .sorted(Comparator.comparing(OwnFirmEvent::firstDay).thenComparing(OwnFirmEvent::id))
                .toList();
    }

    private Optional<OwnFirmEvent> toView(FirmQuestion invitation, FirmEvent it, UUID firm) {
        return calendar.past(it.lastDay())
                ? Optional.empty()
                : firmEvents.guests(it.id()).stream()
                        .filter(guest -> guest.firm().id().equals(firm))
                        .findFirst()
                        .map(guest -> toView(invitation, it, guest));
    }

    private OwnFirmEvent toView(FirmQuestion invitation, FirmEvent it, Guest guest) {
        return new OwnFirmEvent(
                it.id(),
                it.initiative(),
                initiatives.get(it.initiative()).name(),
                it.kind(),
                it.name(),
                it.firstDay(),
                it.lastDay(),
                it.place(),
                it.status(),
                it.summary(),
                guest.standing(),
                guest.who(),
                guest.wish(),
                it.status() == FirmEventStatus.CALLED_OFF
                        ? List.of()
                        : meetingsOf(it.id(), guest.firm().id()),
                it.open() ? invitation.id() : null);
    }

    private List<OwnMeeting> meetingsOf(UUID firmEvent, UUID firm) {
        return firmEvents.meetings(firmEvent).stream()
                .filter(it -> it.has(firm))
                .sorted(Comparator.comparingInt(Meeting::turn))
                .flatMap(it -> Stream.of(it.one(), it.other())
                        .filter(one -> !one.id().equals(firm))
                        .map(other -> new OwnMeeting(it.turn(), other.name())))
                .toList();
    }
}
