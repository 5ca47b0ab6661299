package org.hito.admin.backup;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Warns administrators on their start page that backups are failing. */
@Component
class BackupPendingActions implements PendingActions {

    private final Backups backups;
    private final People people;

    BackupPendingActions(Backups backups, People people) {
        this.backups = backups;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        return people.current().has(Role.ADMINISTRATOR)
                        && backups.currentStatus().late()
                ? List.of(new PendingAction("upkeep.backup.awaited", Map.of(), "/incidents"))
                : List.of();
    }
}
