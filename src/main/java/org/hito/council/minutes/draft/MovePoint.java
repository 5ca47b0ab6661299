package org.hito.council.minutes.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.RewordMinutes;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;

/**
 * The command that moves an agenda item to another position in draft minutes. The item keeps its agenda number. A
 * position out of range means the first or the last one.
 */
@CommandRoute(
        name = "move-point",
        summary = "Move a point to another position in the draft",
        page = "/minutes/{id}/points/{number:int}/place",
        operation = "draft_place",
        notice = "council.draft.moved",
        back = "/minutes/{id}/draft",
        errors = CommandRoute.Errors.ALL)
class MovePoint implements InputCommand<MinutesContext, PointPositionRequest, DraftId> {

    private final MinutesDraftService draftService;
    private final DraftTable table;

    MovePoint(MinutesDraftService draftService, DraftTable table) {
        this.draftService = draftService;
        this.table = table;
    }

    @Override
    public Permission permission(MinutesContext context) {
        return context.editor();
    }

    @Override
    public Permission precondition(MinutesContext context) {
        return draftService.editable(context);
    }

    @Override
    public DraftId execute(MinutesContext context, PointPositionRequest input, InputCheck check) {
        check.validate();
        Integer place = input.place();
        if (place == null) {
            throw new BadInput("problem.point-without-place");
        }
        Minutes minutes = context.minutes();
        DraftPoint moved = draftService.point(context);
        List<DraftPoint> order = new ArrayList<>(table.points(minutes.id()));
        order.remove(moved);
        order.add(Math.max(0, Math.min(place - 1, order.size())), moved);
        for (int i = 0; i < order.size(); i++) {
            table.setPosition(order.get(i).id(), i + 1);
        }
        int now = order.indexOf(moved) + 1;
        if (now != moved.place()) {
            draftService.rebuild(
                    minutes, RewordMinutes.Change.REARRANGED, Map.of("point", moved.number(), "place", now));
        }
        return new DraftId(minutes.id());
    }
}
