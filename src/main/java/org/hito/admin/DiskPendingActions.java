package org.hito.admin;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.database.DiskSpace;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Warns administrators on their start page that disk space is low. */
@Component
class DiskPendingActions implements PendingActions {

    private final DiskSpace diskSpace;
    private final People people;

    DiskPendingActions(DiskSpace diskSpace, People people) {
        this.diskSpace = diskSpace;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        return diskSpace.isLittle() && people.current().has(Role.ADMINISTRATOR)
                ? List.of(new PendingAction(
                        "upkeep.disk.awaited",
                        Map.of("megabytes", String.valueOf(diskSpace.freeMegabytes())),
                        "/incidents"))
                : List.of();
    }
}
