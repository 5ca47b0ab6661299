package org.hito.initiative.team;

import java.time.Clock;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.initiative.InitiativeAuditEvents;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.lock.InitiativeLocks;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Adds people to teams and removes them, with the audit entry and the event. The caller checks the permission. */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class TeamMembership {

    private final Team team;
    private final InitiativeLocks locks;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    TeamMembership(Team team, InitiativeLocks locks, AuditLog auditLog, ApplicationEventPublisher events, Clock clock) {
        this.team = team;
        this.locks = locks;
        this.auditLog = auditLog;
        this.events = events;
        this.clock = clock;
    }

    public void join(UUID initiative, UUID person, TeamRole role) {
        // The audit entry lists the whole team, so changes to one team must not overlap.
        locks.lock(initiative);
        team.add(initiative, person, role, clock.instant());
        record(InitiativeAuditEvents.TEAM_JOINED, new TeamChanged(initiative, person, role, true, null));
    }

    /** @param successor who takes over the person's open work; null for the director */
    public void leave(UUID initiative, UUID person, TeamRole role, @Nullable UUID successor) {
        locks.lock(initiative);
        team.change(initiative, person, role, null, clock.instant());
        record(InitiativeAuditEvents.TEAM_LEFT, new TeamChanged(initiative, person, role, false, successor));
    }

    private void record(String event, TeamChanged change) {
        AuditEntry entry = AuditEntry.of(AuditStream.initiative(change.initiative()), event)
                .with("person", change.person().toString())
                .with("role", change.role().name());
        auditLog.record(team.withTeam(entry, change.initiative()));
        if (change.role() != TeamRole.SERVICE_ACCOUNT) {
            events.publishEvent(change);
        }
    }
}
