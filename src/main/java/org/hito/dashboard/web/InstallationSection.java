package org.hito.dashboard.web;

import java.util.List;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.Checkpoints;
import org.hito.audit.Restorations;
import org.hito.history.web.SigningInstances;
import org.hito.platform.backup.BackupMonitor;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Loads what the home page tells administrators and auditors about the installation. */
@Component
class InstallationSection {

    /**
     * @param alarms the unresolved alarms about the audit log
     * @param newInstances the other servers that have recently begun to sign it
     * @param restorations the recent restores of a backup
     * @param backup null if there is none
     */
    public record View(
            List<AuditLogAlarm> alarms,
            List<SigningInstances.Instance> newInstances,
            List<Restorations.Restoration> restorations,
            BackupMonitor.@Nullable LatestBackup backup) {}

    private final Checkpoints checkpoints;
    private final SigningInstances instances;
    private final Restorations restorations;
    private final BackupMonitor backups;

    InstallationSection(
            Checkpoints checkpoints, SigningInstances instances, Restorations restorations, BackupMonitor backups) {
        this.checkpoints = checkpoints;
        this.instances = instances;
        this.restorations = restorations;
        this.backups = backups;
    }

    View load() {
        return new View(
                checkpoints.alarms().stream().filter(AuditLogAlarm::stands).toList(),
                instances.met(),
                restorations.recent(),
                backups.latestBackup().orElse(null));
    }
}
