package org.hito.admin;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.database.DiskSpace;
import org.hito.workflow.task.PendingAction;
import org.hito.workflow.task.PendingActions;
import org.springframework.stereotype.Component;

/** Warns administrators on their start page that disk space is low. */
@Component
class DiskPendingActions implements PendingActions {

    private final DiskSpace room;
    private final People people;

    DiskPendingActions(DiskSpace room, People people) {
        this.room = room;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        return room.isLittle() && people.current().has(Role.ADMINISTRATOR)
                ? List.of(new PendingAction(
                        "upkeep.disk.awaited", Map.of("megabytes", String.valueOf(room.freeMegabytes())), "/incidents"))
                : List.of();
    }
}
