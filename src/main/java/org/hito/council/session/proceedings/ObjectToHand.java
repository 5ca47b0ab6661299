package org.hito.council.session.proceedings;

import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.round.recordedvote.Objections;
import org.hito.council.session.PointContext;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.SessionWriter;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.core.annotation.Order;

/**
 * A member or substitute objects to how their vote in a show of hands was recorded, until the agenda item is counted.
 * Casting their own ballot corrects it at once.
 */
@Order(5)
@CommandRoute(
        name = "object-to-hand",
        summary = "Object to how your vote by show of hands was recorded",
        page = "/sessions/{id}/items/{number:int}/objections",
        api = "POST /api/sessions/{id}/items/{number}/objections",
        operation = "session_object",
        optionalBody = true,
        may = "object",
        notice = "council.session.objected")
class ObjectToHand implements InputCommand<PointContext, SessionTextRequest, None> {

    private final SessionWriter writer;
    private final SessionAuditWriter auditLog;
    private final Clock clock;
    private final Objections objections;

    ObjectToHand(SessionWriter writer, SessionAuditWriter auditLog, Clock clock, Objections objections) {
        this.writer = writer;
        this.auditLog = auditLog;
        this.clock = clock;
        this.objections = objections;
    }

    @Override
    public Permission permission(PointContext context) {
        return Permission.granted().unless(seat(context).isEmpty(), () -> new NotAllowed("problem.not-your-seat"));
    }

    @Override
    public Permission precondition(PointContext context) {
        boolean recorded = seat(context)
                .filter(seat -> context.point().hands().stream()
                        .anyMatch(it -> it.seat().equals(seat.seat())
                                && seat.wasAttendedBy(context.roles().person(), it.at())))
                .isPresent();
        return context.open().unless(!recorded, () -> new StateConflict("problem.no-hand"));
    }

    @Override
    public None execute(PointContext context, SessionTextRequest input, InputCheck check) {
        String objection = check.grounds(input.unwrap(check).grounds());
        check.validate();
        SessionSeat seat = seat(context).orElseThrow();
        Instant now = clock.instant();
        writer.objected(context.session().id(), context.point().number(), seat.seat(), objection, now);
        objections.addInTime(
                Objects.requireNonNull(context.point().round()),
                seat.seat(),
                context.roles().person(),
                objection,
                now);
        auditLog.objected(context.session(), context.point(), seat, objection);
        return None.NONE;
    }

    private static Optional<SessionSeat> seat(PointContext context) {
        return context.session().seatFor(context.roles().person());
    }
}
