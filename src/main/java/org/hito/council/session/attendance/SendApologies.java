package org.hito.council.session.attendance;

import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.springframework.core.annotation.Order;

/** The holder of a seat sends apologies before a session begins, or withdraws them. */
@Order(8)
@CommandRoute(
        name = "send-apologies",
        summary = "Send apologies for a session, or withdraw them",
        page = "/sessions/{id}/apologies",
        operation = "attendant_excuse",
        optionalBody = true,
        may = "apologies")
class SendApologies implements InputCommand<SessionContext, GuestOrApologyRequest, None> {

    private final SessionAuditWriter auditLog;
    private final GuestsAndApologies guestsAndApologies;
    private final Bodies bodies;

    SendApologies(SessionAuditWriter auditLog, GuestsAndApologies guestsAndApologies, Bodies bodies) {
        this.auditLog = auditLog;
        this.guestsAndApologies = guestsAndApologies;
        this.bodies = bodies;
    }

    @Override
    public Permission permission(SessionContext context) {
        return Permission.granted().unless(seat(context).isEmpty(), () -> new NotAllowed("problem.not-your-seat"));
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.statusIn(SessionStatus.CONVENED);
    }

    @Override
    public None execute(SessionContext context, GuestOrApologyRequest input, InputCheck check) {
        String grounds = check.optionalGrounds(input.grounds());
        check.validate();
        Session session = context.session();
        Seat seat = seat(context).orElseThrow();
        boolean comes = Boolean.TRUE.equals(input.comes());
        if (comes) {
            guestsAndApologies.withdrawApology(session.id(), seat.id());
        } else {
            guestsAndApologies.excuse(
                    session.id(), new Apology(seat.id(), context.standing().person(), grounds));
        }
        auditLog.apologies(session, seat, comes, grounds);
        return None.NONE;
    }

    @Override
    public Redirect redirect(SessionContext context, None result, Redirect standard) {
        UUID seat = seat(context).orElseThrow().id();
        boolean excused = guestsAndApologies.apologies(context.session().id()).stream()
                .anyMatch(it -> it.seat().equals(seat));
        return standard.notice(excused ? "council.apologies.sent" : "council.apologies.taken-back");
    }

    private Optional<Seat> seat(SessionContext context) {
        return bodies.seats(context.session().body()).stream()
                .filter(it -> it.heldBy(context.standing().person()))
                .findFirst();
    }
}
