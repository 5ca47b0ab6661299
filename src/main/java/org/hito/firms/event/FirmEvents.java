package org.hito.firms.event;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/** Reads firm events. Dealings between firms are visible only to the initiative's team and auditors. */
@Component
@LocksInitiative(FirmEventTable.INITIATIVE)
public class FirmEvents implements SubjectLoader<FirmEvent> {

    private final FirmEventTable table;
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final DateFormatter dateFormatter;
    private final AsOfReader asOfReader;

    FirmEvents(
            FirmEventTable table,
            GuestTable guests,
            MeetingTable meetings,
            Initiatives initiatives,
            InitiativeAccess access,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            DateFormatter dateFormatter,
            AsOfReader asOfReader) {
        this.table = table;
        this.guests = guests;
        this.meetings = meetings;
        this.initiatives = initiatives;
        this.access = access;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.dateFormatter = dateFormatter;
        this.asOfReader = asOfReader;
    }

    /** Sorted by start date, latest first. */
    public List<FirmEvent> of(UUID initiative) {
        access.requireWorkAccess(initiative);
        return table.of(initiative);
    }

    /** Returns the events in a date range that the current user organises as a team member. */
    public List<FirmEvent> organised(LocalDate from, LocalDate to) {
        return table.organised(currentUser.person(), from, to);
    }

    /** Users without access get "not found". */
    public FirmEvent get(UUID id) {
        return asOfReader.readExisting(
                "encounter",
                "id",
                id,
                () -> table.find(id).filter(it -> sees(it.initiative())).orElseThrow(FirmEvents::notFound));
    }

    /** The permission to record what happened at the event, granted once it has begun. */
    public Permission begun(FirmEvent it) {
        return Permission.granted()
                .unless(
                        calendar.ahead(it.firstDay()),
                        () -> new StateConflict("problem.encounter-ahead", dateFormatter.day(it.firstDay())));
    }

    /** Returns the display status, a {@code status.*} key. An open event may be under way, or over but not yet concluded. */
    public String standing(FirmEvent it) {
        if (!it.open() || calendar.ahead(it.firstDay())) {
            return it.status().name();
        }
        return calendar.past(it.lastDay()) ? "OVER" : "UNDER_WAY";
    }

    /** Whether firms can still attend. */
    public boolean awaited(FirmEvent it) {
        return it.open() && !calendar.past(it.lastDay());
    }

    /** Loads an event without an access check, for its process and for invited firms, who see only selected details. */
    public FirmEvent known(UUID id) {
        return table.find(id).orElseThrow(FirmEvents::notFound);
    }

    /** Returns the names by id, for users who have the events' tasks. */
    public Map<UUID, String> names(Collection<UUID> ids) {
        return table.names(ids);
    }

    /** Sorted by name. */
    public List<Guest> guests(UUID firmEventId) {
        return guests.of(firmEventId);
    }

    public List<Meeting> meetings(UUID firmEventId) {
        return meetings.of(firmEventId);
    }

    /** Whether the current user may see the dealings between an initiative's firms. */
    public boolean sees(UUID initiative) {
        Sight sight = access.sight(initiatives.get(initiative));
        return sight == Sight.TEAM || sight == Sight.AUDIT;
    }

    @Override
    public FirmEvent find(Target target) {
        return get(target.id("problem.encounter-not-found"));
    }

    @Override
    public FirmEvent lock(Target target) {
        return table.lock(find(target).id());
    }

    @Override
    public String page(FirmEvent firmEvent) {
        return "/encounters/" + firmEvent.id();
    }

    @Override
    public String title(FirmEvent firmEvent) {
        return firmEvent.name();
    }

    public static NotFound notFound() {
        return new NotFound("problem.encounter-not-found");
    }
}
