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
 * An administrator assigns a council seat to a person from a given date; the previous holder's term ends the day
 * before. A person holds at most one seat in a council, and administrators and auditors hold none. An adviser needs a
 * position in a firm of the cluster that has no other adviser.
 */
@CommandRoute(
        name = "give-seat",
        summary = "Assign a seat to a person",
        page = "/bodies/{id}/seats/{seat}/holder",
        api = "PUT /api/bodies/{id}/seats/{seat}/holder",
        operation = "body_give",
        notice = "council.seat.given",
        errors = CommandRoute.Errors.ALL)
@ETagSource("/api/bodies/{id}")
public class GiveSeat
        implements InputCommand<SeatContext, GiveSeat.Holder, Body>, Versioned<SeatContext>, InlineEdit<SeatContext> {

    private static final int LONGEST_TERM = 50;

    private final SeatLoader seatLoader;
    private final AdviserFirms firms;
    private final BodyTable table;
    private final BodyAuditWriter auditLog;
    private final BodyAdminPermission bodyAdminPermission;
    private final ApplicationEventPublisher events;
    private final ElectedChairTerms chairs;
    private final Bodies bodies;

    GiveSeat(
            SeatLoader seatLoader,
            AdviserFirms firms,
            BodyTable table,
            BodyAuditWriter auditLog,
            BodyAdminPermission bodyAdminPermission,
            ApplicationEventPublisher events,
            ElectedChairTerms chairs,
            Bodies bodies) {
        this.seatLoader = seatLoader;
        this.firms = firms;
        this.table = table;
        this.auditLog = auditLog;
        this.bodyAdminPermission = bodyAdminPermission;
        this.events = events;
        this.chairs = chairs;
        this.bodies = bodies;
    }

    /**
     * @param since the first day of the tenure; today if omitted
     * @param post the holder's position in their firm, required in an advisory council
     * @param termEnds the end of the term, which only reminds: the holder stays until replaced. For the current holder, it changes only that date
     */
    public record Holder(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String person,

            @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
            LocalDate since,

            @Nullable FirmPost post,

            @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
            LocalDate termEnds) {}

    @Override
    public Permission permission(SeatContext context) {
        return bodyAdminPermission.permission();
    }

    @Override
    public Object state(SeatContext context) {
        return bodies.editableState(context.body());
    }

    @Override
    public List<EditField> fields(SeatContext context, Target posted) {
        return List.of(
                seatLoader.personField(context.seat().holder()), EditField.of("since", "council.seat.from", null));
    }

    @Override
    public ChangeLog changes(SeatContext context) {
        return ChangeLog.of(
                        AuditStream.body(context.body().id()),
                        CouncilAuditEvents.SEAT_GIVEN,
                        CouncilAuditEvents.SEAT_TAKEN)
                .about(context.seat().id());
    }

    @Override
    public Body execute(SeatContext context, Holder input, InputCheck check) {
        UUID holder = seatLoader.person(input.person());
        Seat seat = context.seat();
        boolean onlyTerm = seat.heldBy(holder)
                && (input.since() == null
                        ? input.termEnds() != null
                        : input.since().equals(seat.since()))
                && (input.post() == null || input.post() == seat.post());
        LocalDate since = Objects.requireNonNullElse(onlyTerm ? seat.since() : input.since(), context.today());
        if (input.termEnds() != null
                && (input.termEnds().isBefore(since) || input.termEnds().isAfter(since.plusYears(LONGEST_TERM)))) {
            throw new BadInput("problem.term-ends", LONGEST_TERM);
        }
        if (!onlyTerm) {
            give(context, holder, since, input.post(), input.termEnds());
        } else if (!Objects.equals(input.termEnds(), seat.termEnds())) {
            context.body().active().require();
            table.setTermEnd(seat, input.termEnds());
            auditLog.termChanged(seat, input.termEnds());
        }
        return context.body();
    }

    /** The caller checks the permission. */
    void give(SeatContext locked, UUID holder, LocalDate since, @Nullable FirmPost post, @Nullable LocalDate termEnds) {
        locked.body().active().require();
        UUID seatId = locked.seat().id();
        if (locked.body().kind() == BodyKind.ADVISORY_COUNCIL) {
            if (post == null) {
                throw new BadInput("problem.post-in-firm");
            }
            firms.requireSoleAdviser(
                    locked.body(), locked.seat(), table.seats(locked.body().id(), locked.today()));
        }
        seatLoader.mustBeEligible(holder, since, locked.today());
        Seat seat = locked.seat();
        seatLoader.mustHaveNoSeat(holder, locked, seat.hasSubstitute(holder));
        if (table.endedAfter(seatId, since)) {
            throw StateConflict.harmless("problem.tenure-overlaps");
        }
        LocalDate lastDay = since.minusDays(1);
        table.end(seatId, lastDay).forEach(it -> auditLog.taken(seat, it, lastDay));
        table.give(seatId, holder, since, post, termEnds);
        auditLog.given(seat, holder, since, post, termEnds);
        if (!seat.heldBy(holder)) {
            chairs.holderLeft(seat, lastDay);
        }
        events.publishEvent(new SeatsChanged(seat.body()));
    }
}
