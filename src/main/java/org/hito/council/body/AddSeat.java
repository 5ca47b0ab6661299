package org.hito.council.body;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.List;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * An administrator adds a vacant seat to a council or committee, after its existing seats. There can be only one chair,
 * and an advisory council has one seat per firm.
 */
@CommandRoute(
        name = "add-seat",
        summary = "Add a vacant seat to a body",
        page = "/bodies/{id}/seats",
        operation = "body_add_1",
        status = HttpStatus.CREATED,
        notice = "council.seat.added",
        errors = CommandRoute.Errors.ALL)
public class AddSeat implements InputCommand<Body, AddSeat.NewSeat, Body> {

    /** An advisory council has nine members from nine firms. */
    private static final int ADVISERS = 9;

    private final BodyAdminPermission bodyAdminPermission;
    private final BodyTable table;
    private final AdviserFirms firms;
    private final BodyAuditWriter auditLog;
    private final CommunityCalendar calendar;

    AddSeat(
            BodyAdminPermission bodyAdminPermission,
            BodyTable table,
            AdviserFirms firms,
            BodyAuditWriter auditLog,
            CommunityCalendar calendar) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.table = table;
        this.firms = firms;
        this.auditLog = auditLog;
        this.calendar = calendar;
    }

    /** Whether an advisory council already has its nine seats. */
    public static boolean full(BodyKind kind, int seats) {
        return kind == BodyKind.ADVISORY_COUNCIL && seats >= ADVISERS;
    }

    public record NewSeat(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            Position position,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String institution,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            Sector sector) {}

    @Override
    public Permission permission(Body body) {
        return bodyAdminPermission.permission().and(body.active());
    }

    @Override
    public Body execute(Body body, NewSeat input, InputCheck check) {
        addTo(
                body,
                RequiredFields.value(input.position(), "position"),
                RequiredFields.name(input.institution(), "institution", check),
                RequiredFields.value(input.sector(), "sector"));
        return body;
    }

    /** The caller checks the permission. */
    UUID add(UUID bodyId, Position position, String institution, Sector sector) {
        return addTo(table.lock(bodyId, calendar.today()), position, institution, sector);
    }

    private UUID addTo(Body body, Position position, String institution, Sector sector) {
        List<Seat> seats = table.seats(body.id(), calendar.today());
        if (position == Position.CHAIR && seats.stream().anyMatch(seat -> seat.position() == Position.CHAIR)) {
            throw new StateConflict("problem.chair-exists");
        }
        if (full(body.kind(), seats.size())) {
            throw new StateConflict("problem.nine-advisers", ADVISERS);
        }
        UUID firm = body.kind() == BodyKind.ADVISORY_COUNCIL
                ? firms.requireFirmWithoutSeat(body, institution, seats)
                : null;
        int ordinal = table.nextOrdinal(body.id());
        Seat seat = Seat.vacant(body.id(), ordinal, position, institution.strip(), sector, firm);
        table.add(seat);
        auditLog.added(seat);
        return seat.id();
    }
}
