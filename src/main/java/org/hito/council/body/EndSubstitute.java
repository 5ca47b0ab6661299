package org.hito.council.body;

import java.time.LocalDate;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.ApplicationEventPublisher;

/** The holder of a council seat or an administrator removes the seat's substitute voter, from today on. */
@CommandRoute(
        name = "end-substitute",
        summary = "Remove the substitute of a seat",
        page = "/bodies/{id}/seats/{seat}/substitute/end",
        api = "DELETE /api/bodies/{id}/seats/{seat}/substitute",
        operation = "body_endSubstitute",
        notice = "council.substitute.ended",
        errors = CommandRoute.Errors.ALL)
@Irreversible("confirm.end-substitute")
public class EndSubstitute implements ButtonCommand<SeatContext, Body> {

    private final BodyAdminPermission bodyAdminPermission;
    private final BodyTable table;
    private final BodyAuditWriter auditLog;
    private final ApplicationEventPublisher events;

    EndSubstitute(
            BodyAdminPermission bodyAdminPermission,
            BodyTable table,
            BodyAuditWriter auditLog,
            ApplicationEventPublisher events) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.table = table;
        this.auditLog = auditLog;
        this.events = events;
    }

    @Override
    public Permission permission(SeatContext context) {
        return bodyAdminPermission.orHolderOf(context.seat());
    }

    @Override
    public Permission precondition(SeatContext context) {
        return Permission.granted()
                .unless(context.seat().substitute() == null, () -> new StateConflict("problem.no-substitute"));
    }

    @Override
    public Body execute(SeatContext context) {
        end(context.seat(), context.today().minusDays(1));
        events.publishEvent(new SeatsChanged(context.body().id()));
        return context.body();
    }

    void end(Seat seat, LocalDate lastDay) {
        table.endSubstitute(seat.id(), lastDay).forEach(it -> auditLog.substituteTaken(seat, it, lastDay));
    }
}
