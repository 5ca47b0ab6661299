package org.hito.council.body;

import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.platform.BadInput;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.format.annotation.DateTimeFormat;

/** The holder of a seat or the administrator names a substitute for a period, if the body's rule allows substitutes. */
@CommandRoute(
        name = "give-substitute",
        summary = "Name the substitute of a seat's holder",
        page = "/bodies/{id}/seats/{seat}/substitute",
        api = "PUT /api/bodies/{id}/seats/{seat}/substitute",
        operation = "body_substitute",
        notice = "council.substitute.given",
        errors = CommandRoute.Errors.ALL)
public class GiveSubstitute implements InputCommand<SeatContext, GiveSubstitute.Substitute, Body> {

    private final Seating seating;
    private final BodyTable table;
    private final BodyTrail trail;
    private final EndSubstitute previous;
    private final Administration administration;
    private final ApplicationEventPublisher events;

    GiveSubstitute(
            Seating seating,
            BodyTable table,
            BodyTrail trail,
            EndSubstitute previous,
            Administration administration,
            ApplicationEventPublisher events) {
        this.seating = seating;
        this.table = table;
        this.trail = trail;
        this.previous = previous;
        this.administration = administration;
        this.events = events;
    }

    /** @param until last day, open if left out */
    public record Substitute(
            @Nullable String person,
            @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate since,
            @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate until) {}

    @Override
    public Permission permission(SeatContext context) {
        return administration.orHolderOf(context.seat());
    }

    @Override
    public Permission precondition(SeatContext context) {
        Body body = context.body();
        String problem =
                body.kind() == BodyKind.ADVISORY_COUNCIL ? "problem.advisers-in-person" : "problem.no-substitutes";
        return Permission.granted().unless(!body.rule().substitutes(), () -> new StateMoved(problem));
    }

    @Override
    public Body execute(SeatContext context, Substitute input, InputCheck check) {
        UUID person = seating.person(input.person());
        check.validate();
        LocalDate since = Objects.requireNonNullElse(input.since(), context.today());
        LocalDate until = input.until();
        seating.mustBeEligible(person, since, context.today());
        if (until != null && until.isBefore(since)) {
            throw new BadInput("problem.until-before-since");
        }
        Seat seat = context.seat();
        seating.mustHaveNoSeat(person, context, seat.heldBy(person));
        previous.end(seat, since.minusDays(1));
        Seat.Substitute substitute = new Seat.Substitute(person, since, until);
        table.substitute(seat.id(), substitute);
        trail.substituteGiven(seat, substitute);
        events.publishEvent(new SeatsChanged(context.body().id()));
        return context.body();
    }
}
