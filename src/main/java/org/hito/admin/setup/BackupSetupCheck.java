package org.hito.admin.setup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hito.audit.CheckpointMade;
import org.hito.identity.DemoProfile;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Warns if an installation, other than a demo, keeps its backups in the data folder or does not copy the audit log's
 * signed checkpoints off the server.
 */
@Component
class BackupSetupCheck {

    private final List<Warning> warnings = new ArrayList<>();

    /** @param externalBackup the operator says that another instance or another tool makes the backups */
    BackupSetupCheck(
            DemoProfile demo,
            @Value("${hito.backup.folder:}") String backupFolder,
            @Value("${hito.backup.external:false}") boolean externalBackup,
            @Value("${hito.checkpoints.copies:}") List<String> copies,
            @Value("${hito.data-dir:./data}") Path data,
            @Value("${spring.mail.host:}") String mailHost) {
        if (demo.on()) {
            return;
        }
        if (!externalBackup && !isOutside(backupFolder.strip(), data)) {
            warnings.add(new Warning("backup-on-same-disk"));
        }
        if (copies.stream().map(String::strip).noneMatch(it -> isOutside(it, data, !mailHost.isBlank()))) {
            warnings.add(new Warning("no-checkpoint-copy"));
        }
    }

    List<Warning> warnings() {
        return List.copyOf(warnings);
    }

    private static boolean isOutside(String target, Path data, boolean sendsMail) {
        if (CheckpointMade.isMail(target)) {
            return sendsMail;
        }
        if (target.startsWith("http://") || target.startsWith("https://")) {
            return true;
        }
        return isOutside(target, data);
    }

    private static boolean isOutside(String folder, Path data) {
        return !folder.isEmpty() && !absolute(Path.of(folder)).startsWith(absolute(data));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
