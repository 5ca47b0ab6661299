package org.hito.admin.backup;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.workflow.task.AwaitedAct;
import org.hito.workflow.task.AwaitedActs;
import org.springframework.stereotype.Component;

/** Warns administrators on their start page that backups are failing. */
@Component
class BackupPendingActions implements AwaitedActs {

    private final Backups backups;
    private final People people;

    BackupPendingActions(Backups backups, People people) {
        this.backups = backups;
        this.people = people;
    }

    @Override
    public List<AwaitedAct> mine() {
        return people.current().has(Role.ADMINISTRATOR) && backups.currentStatus().late()
                ? List.of(new AwaitedAct("upkeep.backup.awaited", Map.of(), "/incidents"))
                : List.of();
    }
}
