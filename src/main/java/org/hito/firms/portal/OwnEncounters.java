package org.hito.firms.portal;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.firms.event.Encounter;
import org.hito.firms.event.EncounterStatus;
import org.hito.firms.event.Encounters;
import org.hito.firms.event.Guest;
import org.hito.firms.event.Meeting;
import org.hito.firms.portal.OwnEncounter.Met;
import org.hito.firms.question.FirmLinks;
import org.hito.firms.question.FirmQuestion;
import org.hito.initiative.Initiatives;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Lists the current and upcoming firm events to which a firm is invited. */
@Component
class OwnEncounters {

    private final FirmLinks questions;
    private final Encounters encounters;
    private final Initiatives initiatives;
    private final CommunityCalendar calendar;

    OwnEncounters(FirmLinks questions, Encounters encounters, Initiatives initiatives, CommunityCalendar calendar) {
        this.questions = questions;
        this.encounters = encounters;
        this.initiatives = initiatives;
        this.calendar = calendar;
    }

    /** Sorted by start date. */
    List<OwnEncounter> of(UUID firm) {
        return questions.invitations(firm).stream()
                .flatMap(it -> told(it, encounters.known(Objects.requireNonNull(it.encounter())), firm).stream())
                .sorted(Comparator.comparing(OwnEncounter::firstDay).thenComparing(OwnEncounter::id))
                .toList();
    }

    private Optional<OwnEncounter> told(FirmQuestion invitation, Encounter it, UUID firm) {
        return calendar.past(it.lastDay())
                ? Optional.empty()
                : encounters.guests(it.id()).stream()
                        .filter(guest -> guest.firm().id().equals(firm))
                        .findFirst()
                        .map(guest -> told(invitation, it, guest));
    }

    private OwnEncounter told(FirmQuestion invitation, Encounter it, Guest guest) {
        return new OwnEncounter(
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
                it.status() == EncounterStatus.CALLED_OFF
                        ? List.of()
                        : met(it.id(), guest.firm().id()),
                it.open() ? invitation.id() : null);
    }

    private List<Met> met(UUID encounter, UUID firm) {
        return encounters.meetings(encounter).stream()
                .filter(it -> it.has(firm))
                .sorted(Comparator.comparingInt(Meeting::turn))
                .flatMap(it -> Stream.of(it.one(), it.other())
                        .filter(one -> !one.id().equals(firm))
                        .map(other -> new Met(it.turn(), other.name())))
                .toList();
    }
}
