package org.hito.initiative.team;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Hands an initiative to a successor or an acting director, or back to its director. The caller checks the permission. */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class DirectorHandover {

    private final Initiatives initiatives;
    private final Team team;
    private final DirectorChanges directorChanges;
    private final People people;
    private final CommunityCalendar calendar;
    private final ApplicationEventPublisher events;
    private final AuditLog auditLog;
    private final Clock clock;

    DirectorHandover(
            Initiatives initiatives,
            Team team,
            DirectorChanges directorChanges,
            People people,
            CommunityCalendar calendar,
            ApplicationEventPublisher events,
            AuditLog auditLog,
            Clock clock) {
        this.initiatives = initiatives;
        this.team = team;
        this.directorChanges = directorChanges;
        this.people = people;
        this.calendar = calendar;
        this.events = events;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Names an acting director, who replaces any current one. */
    public void nameActingDirector(UUID id, UUID person, LocalDate until, String grounds) {
        Instant now = clock.instant();
        DirectorChanged passed = initiatives.change(id, initiative -> {
            UUID before = initiative.directing();
            UUID director = initiative.director();
            endStandIn(initiative, now);
            initiative.nameActingDirector(person, until);
            team.change(id, director, TeamRole.DIRECTOR, TeamRole.DIRECTOR_AWAY, now);
            team.add(id, person, TeamRole.DIRECTOR, now);
            directorChanges.begin(id, DirectorChangeKind.STAND_IN, person, director, now, until);
            auditLog.record(entry(id, InitiativeAuditEvents.STAND_IN_NAMED, person, director)
                    .with("until", until.toString())
                    .with("grounds", grounds));
            return new DirectorChanged(id, director, before, person, DirectorChangeKind.STAND_IN, until);
        });
        events.publishEvent(passed);
    }

    public void nameSuccessor(UUID id, UUID person, String grounds) {
        Instant now = clock.instant();
        DirectorChanged passed = initiatives.change(id, initiative -> {
            UUID before = initiative.directing();
            UUID director = initiative.director();
            endStandIn(initiative, now);
            initiative.succeededBy(person);
            team.change(id, director, TeamRole.DIRECTOR, null, now);
            team.add(id, person, TeamRole.DIRECTOR, now);
            directorChanges.begin(id, DirectorChangeKind.SUCCESSOR, person, director, now, null);
            auditLog.record(entry(id, InitiativeAuditEvents.SUCCEEDED, person, director)
                    .with("directedBy", person.toString())
                    .with("grounds", grounds));
            return new DirectorChanged(id, director, before, person, DirectorChangeKind.SUCCESSOR, null);
        });
        events.publishEvent(passed);
    }

    /**
     * Ends the acting director's term.
     *
     * @param grounds the reason for ending it early, or null if it has expired
     */
    public void returnToDirector(UUID id, @Nullable String grounds) {
        Instant now = clock.instant();
        initiatives
                .change(
                        id,
                        initiative -> Optional.ofNullable(initiative.standIn()).map(standIn -> {
                            endStandIn(initiative, now);
                            auditLog.record(
                                    entry(id, InitiativeAuditEvents.STAND_IN_OVER, standIn, initiative.director())
                                            .with("grounds", grounds));
                            UUID director = initiative.director();
                            return new DirectorChanged(id, director, standIn, director, null, null);
                        }))
                .ifPresent(events::publishEvent);
    }

    /** The initiatives whose acting director's last day has passed. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<UUID> withExpiredActingDirector() {
        return directorChanges.withExpiredActingDirector(calendar.today());
    }

    private void endStandIn(Initiative initiative, Instant now) {
        UUID standIn = initiative.standIn();
        if (standIn != null) {
            team.change(initiative.id(), standIn, TeamRole.DIRECTOR, null, now);
            // A director who left in the meantime does not come back.
            team.change(initiative.id(), initiative.director(), TeamRole.DIRECTOR_AWAY, TeamRole.DIRECTOR, now);
            directorChanges.end(initiative.id(), now);
            initiative.endActingDirectorTerm();
        }
    }

    private AuditEntry entry(UUID initiative, String event, UUID person, UUID director) {
        AuditEntry entry = AuditEntry.of(AuditStream.initiative(initiative), event)
                .with("person", person.toString())
                .with("insteadOf", director.toString())
                .with("name", name(person))
                .with("director", name(director));
        return team.withTeam(entry, initiative);
    }

    private String name(UUID person) {
        return people.find(person).map(PersonView::displayName).orElse("");
    }
}
