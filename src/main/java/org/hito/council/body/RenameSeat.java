package org.hito.council.body;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.List;
import java.util.Objects;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the institution and the sector (public or private) that a council seat represents. Earlier votes and minutes
 * keep the values that they had.
 */
@CommandRoute(
        name = "rename-seat",
        summary = "Correct the institution or the sector of a seat",
        page = "/bodies/{id}/seats/{seat}/rename",
        notice = "council.seat.renamed",
        errors = CommandRoute.Errors.ALL)
class RenameSeat implements InputCommand<SeatContext, RenameSeat.SeatName, Body>, InlineEdit<SeatContext> {

    /** @param sector unchanged if omitted */
    public record SeatName(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String institution,

            @Nullable Sector sector) {}

    private final BodyAdminPermission bodyAdminPermission;
    private final BodyTable table;
    private final BodyAuditWriter auditLog;

    RenameSeat(BodyAdminPermission bodyAdminPermission, BodyTable table, BodyAuditWriter auditLog) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.table = table;
        this.auditLog = auditLog;
    }

    /** An adviser's seat belongs to a firm, and has that firm's name. */
    @Override
    public Permission permission(SeatContext context) {
        return bodyAdminPermission
                .permission()
                .and(context.body().active())
                .unless(context.body().advisory(), () -> new StateConflict("problem.adviser-seat-of-firm"));
    }

    @Override
    public List<EditField> fields(SeatContext context, Target posted) {
        return List.of(
                EditField.of(
                        "institution",
                        "council.seat.institution",
                        context.seat().institution()),
                new EditField(
                        "sector", "council.seat.sector", context.seat().sector().name(), it -> "Sector." + it));
    }

    @Override
    public ChangeLog changes(SeatContext context) {
        return ChangeLog.of(AuditStream.body(context.body().id()), CouncilAuditEvents.SEAT_RENAMED)
                .about(context.seat().id());
    }

    @Override
    public Body execute(SeatContext context, SeatName input, InputCheck check) {
        Seat seat = context.seat();
        String institution = RequiredFields.name(input.institution(), "institution", check);
        Sector sector = Objects.requireNonNullElse(input.sector(), seat.sector());
        if (!institution.equals(seat.institution()) || sector != seat.sector()) {
            table.renameSeat(seat.id(), institution, sector);
            auditLog.renamed(seat, institution, sector);
        }
        return context.body();
    }
}
