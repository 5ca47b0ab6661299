package org.hito.creation.phase;

import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonAndDateRequest;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** The director withdraws an initiative. It is closed together with all its open work. */
@CommandRoute(
        name = "withdraw",
        summary = "Withdraw an initiative, with reasons",
        page = "/initiatives/{id}/withdraw",
        operation = "initiative_withdraw",
        notice = "creation.withdrawn")
@Irreversible("confirm.withdraw-initiative")
public class WithdrawInitiative implements InputCommand<Initiative, ReasonAndDateRequest, None> {

    private final LifecycleTransition transition;
    private final InitiativeHolds initiativeHolds;
    private final PhaseEndRecorder ends;
    private final AuditLog auditLog;
    private final Clock clock;
    private final InitiativeAccess access;
    private final Initiatives initiatives;

    WithdrawInitiative(
            LifecycleTransition transition,
            InitiativeHolds initiativeHolds,
            PhaseEndRecorder ends,
            AuditLog auditLog,
            Clock clock,
            InitiativeAccess access,
            Initiatives initiatives) {
        this.transition = transition;
        this.initiativeHolds = initiativeHolds;
        this.ends = ends;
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
        return Permission.granted()
                .unless(!initiative.status().open(), () -> new StateConflict("problem.initiative-is.CLOSED"));
    }

    @Override
    public None execute(Initiative subject, ReasonAndDateRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        close(subject.id(), grounds);
        return None.NONE;
    }

    /** Closes an open initiative, and ends its processes, tasks and votes. */
    void close(UUID initiative, String grounds) {
        Optional<Phase> running = initiatives.change(initiative, it -> {
            Optional<Phase> phase = Optional.ofNullable(it.phase());
            it.withdraw(clock.instant());
            return phase;
        });
        initiativeHolds.end(initiative, clock.instant());
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.INITIATIVE_WITHDRAWN)
                .with("grounds", grounds));
        running.ifPresent(it -> ends.left(initiative, it));
        ends.closed(initiative);
        transition.announce(new InitiativeWithdrawn(initiative));
        transition.move(initiative, "initiative.withdrawn");
    }
}
