package org.hito.platform.backup;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells the home page about the latest backup. The module that makes the backups implements it. */
public interface BackupMonitor {

    /** @param late whether the next one is overdue */
    record LatestBackup(Instant at, @Nullable Long megabytes, boolean late) {}

    /** Empty if there is none. Throws unless the user is an administrator or an auditor. */
    Optional<LatestBackup> latestBackup();
}
