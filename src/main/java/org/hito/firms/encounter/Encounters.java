package org.hito.firms.encounter;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.past.Past;
import org.hito.platform.web.Moments;
import org.springframework.stereotype.Component;

/** Encounters as they are read: firms among themselves are for the team of the initiative and for the auditor. */
@Component
public class Encounters implements SubjectLoader<Encounter> {

    private final EncounterTable table;
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final Moments moments;
    private final Past past;

    Encounters(
            EncounterTable table,
            GuestTable guests,
            MeetingTable meetings,
            Initiatives initiatives,
            InitiativeAccess access,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            Moments moments,
            Past past) {
        this.table = table;
        this.guests = guests;
        this.meetings = meetings;
        this.initiatives = initiatives;
        this.access = access;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.moments = moments;
        this.past = past;
    }

    /** The one that begins last first. */
    public List<Encounter> of(UUID initiative) {
        access.atWork(initiative);
        return table.of(initiative);
    }

    /** Those with a day between these two, of the initiatives in whose teams the acting person convenes them. */
    public List<Encounter> organised(LocalDate from, LocalDate to) {
        return table.organised(currentActor.person(), from, to);
    }

    /** For others it does not exist. */
    public Encounter get(UUID id) {
        return past.there("encounter", "id", id, () -> table.find(id)
                .filter(it -> sees(it.initiative()))
                .orElseThrow(Encounters::unknown));
    }

    /** Leave to say what happened there, once it has begun. */
    public Permission begun(Encounter it) {
        return Permission.granted()
                .unless(
                        calendar.ahead(it.firstDay()),
                        () -> new StateMoved("problem.encounter-ahead", moments.day(it.firstDay())));
    }

    /** How it stands today, by {@code status.*}: what was called may be under way, or over and nobody has told how it went. */
    public String standing(Encounter it) {
        if (!it.open() || calendar.ahead(it.firstDay())) {
            return it.status().name();
        }
        return calendar.past(it.lastDay()) ? "OVER" : "UNDER_WAY";
    }

    /** Whether somebody can still come to it. */
    public boolean awaited(Encounter it) {
        return it.open() && !calendar.past(it.lastDay());
    }

    /** For its own process and for firms that were invited, who see no more of it than they are told. */
    public Encounter known(UUID id) {
        return table.find(id).orElseThrow(Encounters::unknown);
    }

    /** What they are called, for whoever has their tasks. */
    public Map<UUID, String> names(Collection<UUID> ids) {
        return table.names(ids);
    }

    /** By name. */
    public List<Guest> guests(UUID encounter) {
        return guests.of(encounter);
    }

    public List<Meeting> meetings(UUID encounter) {
        return meetings.of(encounter);
    }

    /** Whether the acting person sees what firms of an initiative do among themselves. */
    public boolean sees(UUID initiative) {
        Sight sight = access.sight(initiatives.get(initiative));
        return sight == Sight.TEAM || sight == Sight.AUDIT;
    }

    @Override
    public Encounter find(Target target) {
        return get(target.id("problem.encounter-not-found"));
    }

    @Override
    public Encounter lock(Target target) {
        return table.lock(find(target).id());
    }

    @Override
    public String page(Encounter encounter) {
        return "/encounters/" + encounter.id();
    }

    @Override
    public String title(Encounter encounter) {
        return encounter.name();
    }

    public static NotFound unknown() {
        return new NotFound("problem.encounter-not-found");
    }
}
