package org.hito.council.body;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.ETagSource;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.command.Versioned;
import org.hito.council.CouncilAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.format.annotation.DateTimeFormat;

/**
 * The holder of a council seat or the administrator names a substitute for a period, if the body's voting rule allows
 * substitutes.
 */
@CommandRoute(
        name = "give-substitute",
        summary = "Name the substitute of a seat's holder",
        page = "/bodies/{id}/seats/{seat}/substitute",
        api = "PUT /api/bodies/{id}/seats/{seat}/substitute",
        operation = "body_substitute",
        notice = "council.substitute.given",
        errors = CommandRoute.Errors.ALL)
@ETagSource("/api/bodies/{id}")
public class GiveSubstitute
        implements InputCommand<SeatContext, GiveSubstitute.Substitute, Body>,
                Versioned<SeatContext>,
                InlineEdit<SeatContext> {

    private final SeatLoader seatLoader;
    private final BodyTable table;
    private final BodyAuditWriter auditLog;
    private final EndSubstitute endSubstitute;
    private final BodyAdminPermission bodyAdminPermission;
    private final ApplicationEventPublisher events;
    private final Bodies bodies;

    GiveSubstitute(
            SeatLoader seatLoader,
            BodyTable table,
            BodyAuditWriter auditLog,
            EndSubstitute endSubstitute,
            BodyAdminPermission bodyAdminPermission,
            ApplicationEventPublisher events,
            Bodies bodies) {
        this.seatLoader = seatLoader;
        this.table = table;
        this.auditLog = auditLog;
        this.endSubstitute = endSubstitute;
        this.bodyAdminPermission = bodyAdminPermission;
        this.events = events;
        this.bodies = bodies;
    }

    /** @param until last day, open if left out */
    public record Substitute(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String person,

            @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
            LocalDate since,

            @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
            LocalDate until) {}

    @Override
    public Permission permission(SeatContext context) {
        return bodyAdminPermission.orHolderOf(context.seat());
    }

    @Override
    public Object state(SeatContext context) {
        return bodies.editableState(context.body());
    }

    @Override
    public List<EditField> fields(SeatContext context, Target posted) {
        Seat.Substitute current = context.seat().substitute();
        return List.of(
                seatLoader.personField(current == null ? null : current.person()),
                EditField.of("since", "council.seat.from", null),
                EditField.of("until", "council.substitute.until", null));
    }

    @Override
    public ChangeLog changes(SeatContext context) {
        return ChangeLog.of(
                        AuditStream.body(context.body().id()),
                        CouncilAuditEvents.SUBSTITUTE_GIVEN,
                        CouncilAuditEvents.SUBSTITUTE_TAKEN)
                .about(context.seat().id());
    }

    @Override
    public Permission precondition(SeatContext context) {
        Body body = context.body();
        String problem =
                body.kind() == BodyKind.ADVISORY_COUNCIL ? "problem.advisers-in-person" : "problem.no-substitutes";
        return Permission.granted().unless(!body.rule().substitutes(), () -> new StateConflict(problem));
    }

    @Override
    public Body execute(SeatContext context, Substitute input, InputCheck check) {
        UUID person = seatLoader.person(input.person());
        check.validate();
        LocalDate since = Objects.requireNonNullElse(input.since(), context.today());
        LocalDate until = input.until();
        seatLoader.mustBeEligible(person, since, context.today());
        if (until != null && until.isBefore(since)) {
            throw new BadInput("problem.until-before-since");
        }
        Seat seat = context.seat();
        seatLoader.mustHaveNoSeat(person, context, seat.heldBy(person));
        endSubstitute.end(seat, since.minusDays(1));
        Seat.Substitute substitute = new Seat.Substitute(person, since, until);
        table.substitute(seat.id(), substitute);
        auditLog.substituteGiven(seat, substitute);
        events.publishEvent(new SeatsChanged(context.body().id()));
        return context.body();
    }
}
