package org.hito.firms.event;

import java.util.List;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.organisation.register.TimelineEntry;
import org.hito.organisation.register.TimelineKind;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Adds the events that a firm was invited to or attended to the timeline on its page, for the team and auditors. */
@Component
class FirmEventsOfFirm implements OrganisationProfileSource {

    private final GuestTable guests;
    private final FirmEvents firmEvents;
    private final MessageSource messages;

    FirmEventsOfFirm(GuestTable guests, FirmEvents firmEvents, MessageSource messages) {
        this.guests = guests;
        this.firmEvents = firmEvents;
        this.messages = messages;
    }

    @Override
    public List<TimelineEntry> timeline(Organisation organisation) {
        return guests.ofFirm(organisation.id()).stream()
                .filter(it -> firmEvents.sees(it.initiative()))
                .map(this::entry)
                .toList();
    }

    private TimelineEntry entry(GuestTable.Attendance it) {
        return new TimelineEntry(
                TimelineKind.EVENTS,
                messages.getMessage("EncounterKind." + it.kind(), null, LocaleContextHolder.getLocale()),
                new Line(
                        it.name(),
                        it.place(),
                        it.guest().standing().name(),
                        "/encounters/" + it.encounter(),
                        it.day()));
    }
}
