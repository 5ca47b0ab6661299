package org.hito.creation.phase;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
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
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.initiative.event.InitiativeHoldExpired;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Resumes an initiative that is on hold (paused), at the director's request or on the day that was set. Open deadlines
 * are postponed by the length of the pause.
 */
@CommandRoute(
        name = "resume",
        summary = "Resume an initiative that is on hold, with reasons",
        page = "/initiatives/{id}/resume",
        operation = "initiative_resume",
        notice = "creation.resumed")
public class ResumeInitiative implements InputCommand<Initiative, ReasonAndDateRequest, None> {

    private final LifecycleTransition transition;
    private final Initiatives initiatives;
    private final InitiativeHolds initiativeHolds;
    private final ReplanMilestone replan;
    private final SuspendWork work;
    private final AuditLog auditLog;
    private final Clock clock;
    private final InitiativeAccess access;

    ResumeInitiative(
            LifecycleTransition transition,
            Initiatives initiatives,
            InitiativeHolds initiativeHolds,
            ReplanMilestone replan,
            SuspendWork work,
            AuditLog auditLog,
            Clock clock,
            InitiativeAccess access) {
        this.transition = transition;
        this.initiatives = initiatives;
        this.initiativeHolds = initiativeHolds;
        this.replan = replan;
        this.work = work;
        this.auditLog = auditLog;
        this.clock = clock;
        this.access = access;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR);
    }

    @Override
    public Permission precondition(Initiative initiative) {
        return Permission.granted()
                .unless(
                        initiative.status() != InitiativeStatus.ON_HOLD,
                        () -> new StateConflict("problem.not-on-hold"));
    }

    @Override
    public None execute(Initiative subject, ReasonAndDateRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        UUID initiative = subject.id();
        lift(initiatives.change(initiative, ResumeInitiative::resumed), grounds);
        transition.move(initiative, "initiative.resumed");
        return None.NONE;
    }

    /** Resumes the suspended work. If the hold's end date has come, it ends the hold first. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void resumeWork(UUID initiative) {
        endHold(initiative);
        work.resume(initiative);
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeHoldExpired event) {
        endHold(event.initiative());
    }

    private void endHold(UUID initiative) {
        if (initiatives.status(initiative) == InitiativeStatus.ON_HOLD) {
            lift(initiatives.change(initiative, ResumeInitiative::resumed), null);
        }
    }

    private static Initiative resumed(Initiative initiative) {
        initiative.resume();
        return initiative;
    }

    private void lift(Initiative resumed, @Nullable String grounds) {
        UUID initiative = resumed.id();
        Instant now = clock.instant();
        Instant since = initiativeHolds.end(initiative, now).orElse(now);
        Duration heldFor = Duration.between(since, now);
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.INITIATIVE_RESUMED)
                .with("grounds", grounds)
                .with("heldForDays", heldFor.toDays())
                .with("resumedAt", now.toString()));
        if (resumed.status() == InitiativeStatus.IN_CREATION) {
            replan.afterHold(initiative, since);
        }
        transition.announce(new InitiativeResumed(initiative, heldFor));
    }
}
