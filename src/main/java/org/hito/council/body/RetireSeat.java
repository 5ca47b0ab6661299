package org.hito.council.body;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.ReasonRequest;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Removes a seat from a council or committee and ends its holder's term. Earlier votes and minutes keep the seat. */
@CommandRoute(
        name = "retire-seat",
        summary = "Remove a seat from a body",
        page = "/bodies/{id}/seats/{seat}/retire",
        notice = "council.seat.retired",
        errors = CommandRoute.Errors.ALL)
@Irreversible("confirm.retire-seat")
class RetireSeat implements InputCommand<SeatContext, ReasonRequest, Body> {

    private final BodyAdminPermission bodyAdminPermission;
    private final BodyTable table;
    private final BodyAuditWriter auditLog;
    private final PendingMatters pending;
    private final VacateSeat vacate;

    RetireSeat(
            BodyAdminPermission bodyAdminPermission,
            BodyTable table,
            BodyAuditWriter auditLog,
            PendingMatters pending,
            VacateSeat vacate) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.table = table;
        this.auditLog = auditLog;
        this.pending = pending;
        this.vacate = vacate;
    }

    @Override
    public Permission permission(SeatContext context) {
        return bodyAdminPermission.permission().and(context.body().active());
    }

    @Override
    public Permission precondition(SeatContext context) {
        return Permission.granted()
                .unless(pending.isSitting(context.body().id()), () -> new StateConflict("problem.retire-seat-sitting"));
    }

    @Override
    public Body execute(SeatContext context, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        vacate.clear(context);
        table.retireSeat(context.seat().id(), context.today());
        auditLog.retired(context.seat(), context.today(), grounds);
        return context.body();
    }
}
