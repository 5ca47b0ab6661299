package org.hito.admin.backup;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.hito.admin.backup.Backups.BackupStanding;
import org.hito.platform.Figure;
import org.hito.platform.Figures;
import org.springframework.stereotype.Component;

/** How old the last backup is. */
@Component
class BackupFigures implements Figures {

    private final Backups backups;
    private final Clock clock;

    BackupFigures(Backups backups, Clock clock) {
        this.backups = backups;
        this.clock = clock;
    }

    @Override
    public List<Figure> now() {
        BackupStanding standing = backups.look();
        return standing.at() == null
                ? List.of()
                : List.of(new Figure(
                        "hito_backup_age_seconds",
                        "Time since the last backup was made.",
                        Duration.between(standing.at(), clock.instant()).toSeconds()));
    }
}
