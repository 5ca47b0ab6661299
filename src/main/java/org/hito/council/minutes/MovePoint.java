package org.hito.council.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.Permission;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Chair or secretary tell the points in another order than the agenda; each keeps its number. */
@Component
public class MovePoint {

    private final DraftDesk desk;
    private final DraftTable table;
    private final MinutesAccess access;

    MovePoint(DraftDesk desk, DraftTable table, MinutesAccess access) {
        this.desk = desk;
        this.table = table;
        this.access = access;
    }

    Permission permission(Minutes minutes, MinutesStanding standing) {
        return desk.permission(minutes, standing);
    }

    /** @param place from 1; one before the first or behind the last is the first or the last */
    @Transactional
    public void execute(UUID id, int number, int place) {
        Minutes minutes = access.lock(id);
        permission(minutes, access.standing(minutes)).require();
        DraftPoint moved = desk.point(id, number);
        List<DraftPoint> order = new ArrayList<>(table.points(id));
        order.remove(moved);
        order.add(Math.max(0, Math.min(place - 1, order.size())), moved);
        for (int i = 0; i < order.size(); i++) {
            table.place(order.get(i).id(), i + 1);
        }
        int now = order.indexOf(moved) + 1;
        if (now != moved.place()) {
            desk.follow(minutes, RewordMinutes.Change.REARRANGED, Map.of("point", number, "place", now));
        }
    }
}
