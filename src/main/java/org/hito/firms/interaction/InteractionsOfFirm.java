package org.hito.firms.interaction;

import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.RecordAccess;
import org.hito.organisation.contact.RecordingTeams.RecordingTeam;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.TimelineEntry;
import org.hito.organisation.register.TimelineKind;
import org.hito.platform.community.CommunityCalendar;
import org.hito.register.Register;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Puts visits and calls on a firm's timeline, and supplies the form that records one there. */
@Component("interactionsOfFirm")
@Order(0)
public class InteractionsOfFirm implements OrganisationProfileSource {

    /** @param initiatives those for which the current user may record */
    public record QuickForm(List<RecordingTeam> initiatives, List<InteractionKind> kinds, LocalDate today) {}

    private final Register<Interaction> interactions;
    private final Organisations organisations;
    private final RecordAccess records;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    InteractionsOfFirm(
            Register<Interaction> interactions,
            Organisations organisations,
            RecordAccess records,
            InitiativeAccess access,
            CommunityCalendar calendar,
            MessageSource messages) {
        this.interactions = interactions;
        this.organisations = organisations;
        this.records = records;
        this.access = access;
        this.calendar = calendar;
        this.messages = messages;
    }

    @Override
    public List<TimelineEntry> timeline(Organisation organisation) {
        return interactions.store().where("it.organisation = ? ORDER BY it.day DESC, it.id", organisation.id()).stream()
                .filter(it -> records.mayRead(InteractionRecords.TYPE, it.initiative()))
                .map(this::entry)
                .toList();
    }

    /** For the fragment {@code organisation/interaction :: quick-form}. It offers the user's other teams if the firm has joined none. */
    public QuickForm quickForm(Organisation organisation, @Nullable List<RecordingTeam> otherTeams) {
        List<RecordingTeam> writable = organisations.initiatives(organisation).stream()
                .filter(it -> access.sight(it) == InitiativeAccess.Sight.TEAM
                        && it.status().workPermission().isGranted())
                .map(it -> new RecordingTeam(it.id(), it.name()))
                .toList();
        return new QuickForm(
                writable.isEmpty() && otherTeams != null ? otherTeams : writable,
                List.of(InteractionKind.values()),
                calendar.today());
    }

    private TimelineEntry entry(Interaction it) {
        String kind = messages.getMessage("InteractionKind." + it.kind(), null, LocaleContextHolder.getLocale());
        Line line =
                new Line(it.subject(), it.notes().isEmpty() ? null : it.notes(), null, interactions.page(it), it.day());
        return new TimelineEntry(TimelineKind.INTERACTIONS, kind + " · " + it.personName(), line);
    }
}
