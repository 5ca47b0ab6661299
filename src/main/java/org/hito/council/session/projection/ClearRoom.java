package org.hito.council.session.projection;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.ExtraKeys;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.RoundAccess;
import org.hito.council.session.Office;
import org.hito.council.session.PointContext;
import org.hito.council.session.ProjectionTable;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.projection.Onlookers.Onlooker;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/** The chair confirms that a point's own guests may stay, and that other guests and its recused members are outside. */
@CommandRoute(
        name = "clear-room",
        summary = "Confirm who may see an agenda point on the projector",
        page = "/sessions/{id}/items/{number:int}/clear-room",
        optionalBody = true,
        notice = "projector.cleared")
public class ClearRoom implements InputCommand<PointContext, ClearRoom.Request, None> {

    /** @param people the names that the chair was shown, separated by "; ". If they are given and have changed, nothing is confirmed */
    @Schema(name = "RoomClearance")
    public record Request(
            @Nullable String people,
            @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
            implements ExtraKeys {}

    private final Onlookers onlookers;
    private final ProjectionTable projection;
    private final RoundAccess rounds;
    private final SessionAuditWriter auditLog;

    ClearRoom(Onlookers onlookers, ProjectionTable projection, RoundAccess rounds, SessionAuditWriter auditLog) {
        this.onlookers = onlookers;
        this.projection = projection;
        this.rounds = rounds;
        this.auditLog = auditLog;
    }

    /** The secretary confirms only while nobody presides, or the chair is recused. */
    @Override
    public Permission permission(PointContext context) {
        boolean chairRules = context.session()
                .officers()
                .current(Office.CHAIR)
                .filter(it -> !rounds.isRecused(it, context.point().item()))
                .isPresent();
        return context.parent()
                .organiser()
                .unless(chairRules && !context.roles().chairs(), () -> new NotAllowed("problem.chair-clears-room"));
    }

    @Override
    public Permission precondition(PointContext context) {
        return context.parent()
                .statusIn(SessionStatus.OPEN)
                .unless(
                        !projection.shown(context.session()).equals(Optional.of(context.point())),
                        () -> new StateConflict("problem.point-not-projected"))
                .unless(
                        onlookers.uncleared(context.session(), context.point()).isEmpty(),
                        () -> StateConflict.harmless("problem.room-is-clear"));
    }

    @Override
    public None execute(PointContext context, Request input, InputCheck check) {
        check.validate();
        List<Onlooker> uncleared = onlookers.uncleared(context.session(), context.point());
        String names = Onlookers.names(uncleared);
        if (input.people() != null && !names.equals(input.people())) {
            throw new StateConflict("problem.room-changed");
        }
        uncleared.forEach(
                it -> projection.clear(context.session().id(), context.point().number(), it.visit()));
        auditLog.guest(context.session(), context.point(), names, CouncilAuditEvents.ROOM_CLEARED);
        return None.NONE;
    }
}
