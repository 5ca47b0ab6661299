package org.hito.organisation.enrolment;

import java.time.Clock;
import java.time.Instant;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Lets the director keep a firm that joined before eligibility was checked and does not meet the rules. */
@CommandRoute(
        name = "keep-firm",
        summary = "Keep a firm that joined before eligibility was checked; for the director",
        page = "/enrolments/{id}/keep",
        operation = "enrolment_keep",
        may = "keep",
        notice = "actor.enrolment.kept")
class KeepFirm implements InputCommand<Enrolment, ReasonRequest, None> {

    private final EnrolmentTable table;
    private final EnrolmentAuditWriter auditLog;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final CurrentUser currentUser;
    private final Clock clock;

    KeepFirm(
            EnrolmentTable table,
            EnrolmentAuditWriter auditLog,
            Initiatives initiatives,
            InitiativeAccess access,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.initiatives = initiatives;
        this.access = access;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** Invalid input is reported first, so all conditions are in the precondition. */
    @Override
    public Permission permission(Enrolment enrolment) {
        return Permission.granted();
    }

    @Override
    public Permission precondition(Enrolment enrolment) {
        if (enrolment.status() != EnrolmentStatus.TO_DECIDE) {
            return Permission.granted().unless(true, () -> new StateConflict("problem.enrolment-over"));
        }
        Initiative initiative = initiatives.get(enrolment.initiative());
        return initiative.directing().equals(currentUser.person())
                ? initiative.status().workPermission()
                : Permission.granted().unless(true, () -> access.missingRoleError(initiative.id(), TeamRole.DIRECTOR));
    }

    @Override
    public None execute(Enrolment enrolment, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Instant now = clock.instant();
        table.end(enrolment.id(), EnrolmentStatus.ENROLLED, currentUser.person(), now, grounds);
        auditLog.kept(enrolment, currentUser.person(), now, grounds);
        return None.NONE;
    }
}
