package org.hito.creation.phase;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.ReasonAndDateRequest;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.initiative.event.InitiativeHeld;
import org.hito.platform.Permission;

/** The director puts an initiative on hold, until a given day or until it is resumed by hand. */
@CommandRoute(
        name = "hold",
        summary = "Put an initiative on hold, with reasons",
        page = "/initiatives/{id}/hold",
        operation = "initiative_hold",
        notice = "creation.held")
public class HoldInitiative implements InputCommand<Initiative, ReasonAndDateRequest, None> {

    private final LifecycleTransition transition;
    private final InitiativeHolds initiativeHolds;
    private final AuditLog auditLog;
    private final Clock clock;
    private final InitiativeAccess access;
    private final Initiatives initiatives;

    HoldInitiative(
            LifecycleTransition transition,
            InitiativeHolds initiativeHolds,
            AuditLog auditLog,
            Clock clock,
            InitiativeAccess access,
            Initiatives initiatives) {
        this.transition = transition;
        this.initiativeHolds = initiativeHolds;
        this.auditLog = auditLog;
        this.clock = clock;
        this.access = access;
        this.initiatives = initiatives;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR);
    }

    @Override
    public Permission precondition(Initiative initiative) {
        return initiative.status().workPermission();
    }

    @Override
    public None execute(Initiative subject, ReasonAndDateRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        LocalDate until = check.optionalDay("until", input.until());
        check.validate();
        UUID initiative = subject.id();
        initiatives.change(initiative, it -> {
            it.hold(until);
            return it;
        });
        Instant now = clock.instant();
        initiativeHolds.begin(initiative, now);
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.INITIATIVE_HELD)
                .with("grounds", grounds)
                .with("until", until == null ? null : until.toString())
                .with("heldAt", now.toString()));
        transition.announce(new InitiativeHeld(initiative));
        transition.move(initiative, "initiative.held");
        return None.NONE;
    }
}
