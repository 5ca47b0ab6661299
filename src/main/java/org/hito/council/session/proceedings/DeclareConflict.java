package org.hito.council.session.proceedings;

import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.round.recusal.EarlyRecusals;
import org.hito.council.session.PointContext;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.core.annotation.Order;

/** A member declares a conflict of interest in an agenda item before the session takes it up. */
@Order(20)
@CommandRoute(
        name = "declare-conflict",
        summary = "Declare your own conflict of interest in an agenda item that has not been taken up",
        page = "/sessions/{id}/items/{number:int}/recusals",
        api = "POST /api/sessions/{id}/items/{number}/recusals",
        operation = "session_recuse",
        optionalBody = true,
        may = "recusal",
        notice = "council.round.recused")
@Irreversible("confirm.recuse")
class DeclareConflict implements InputCommand<PointContext, ReasonRequest, None> {

    private final EarlyRecusals recusals;
    private final Bodies bodies;

    DeclareConflict(EarlyRecusals recusals, Bodies bodies) {
        this.bodies = bodies;
        this.recusals = recusals;
    }

    @Override
    public Permission permission(PointContext context) {
        return Permission.granted()
                .unless(seat(context).isEmpty(), () -> new NotAllowed("problem.only-the-holder-recuses"));
    }

    @Override
    public Permission precondition(PointContext context) {
        Permission waiting = context.parent()
                .notEnded()
                .and(context.waiting())
                .unless(context.point().heard(), () -> new StateConflict("problem.recuse-without-vote"));
        return waiting.isGranted()
                ? recusals.precondition(context.point().item(), context.roles().person())
                : waiting;
    }

    @Override
    public None execute(PointContext context, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Seat seat = seat(context).orElseThrow();
        UUID substitute = seat.substitute() == null ? null : seat.substitute().person();
        recusals.declare(context.point().item(), context.roles().person(), substitute, seat.institution(), grounds);
        return None.NONE;
    }

    /** The session has no seats of its own until attendance is taken. */
    private Optional<Seat> seat(PointContext context) {
        return bodies.seats(context.session().body()).stream()
                .filter(it -> it.heldBy(context.roles().person()))
                .findFirst();
    }
}
