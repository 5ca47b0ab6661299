package org.hito.council.body;

import java.time.LocalDate;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.ApplicationEventPublisher;

/** Ends the tenure of a seat's holder, so that the seat is vacant from today. Ballots that the holder has cast remain valid. */
@CommandRoute(
        name = "vacate-seat",
        summary = "End the tenure of a seat's holder",
        page = "/bodies/{id}/seats/{seat}/vacate",
        api = "DELETE /api/bodies/{id}/seats/{seat}/holder",
        operation = "body_vacate",
        notice = "council.seat.vacated",
        errors = CommandRoute.Errors.ALL)
@Irreversible("confirm.vacate-seat")
public class VacateSeat implements ButtonCommand<SeatContext, Body> {

    private final BodyTable table;
    private final BodyAuditWriter auditLog;
    private final BodyAdminPermission bodyAdminPermission;
    private final ApplicationEventPublisher events;
    private final ElectedChairTerms chairs;

    VacateSeat(
            BodyTable table,
            BodyAuditWriter auditLog,
            BodyAdminPermission bodyAdminPermission,
            ApplicationEventPublisher events,
            ElectedChairTerms chairs) {
        this.table = table;
        this.auditLog = auditLog;
        this.bodyAdminPermission = bodyAdminPermission;
        this.events = events;
        this.chairs = chairs;
    }

    @Override
    public Permission permission(SeatContext context) {
        return bodyAdminPermission.permission();
    }

    @Override
    public Permission precondition(SeatContext context) {
        return Permission.granted()
                .unless(context.seat().holder() == null, () -> StateConflict.harmless("problem.seat-vacant"));
    }

    @Override
    public Body execute(SeatContext context) {
        Seat seat = context.seat();
        LocalDate lastDay = context.today().minusDays(1);
        table.end(seat.id(), lastDay).forEach(it -> auditLog.taken(seat, it, lastDay));
        chairs.holderLeft(seat, lastDay);
        events.publishEvent(new SeatsChanged(context.body().id()));
        return context.body();
    }

    /** Ends the terms of the holder and of the substitute, if there are any. The caller checks the permission. */
    void clear(SeatContext context) {
        Seat seat = context.seat();
        LocalDate lastDay = context.today().minusDays(1);
        table.endSubstitute(seat.id(), lastDay).forEach(it -> auditLog.substituteTaken(seat, it, lastDay));
        execute(context);
    }
}
