package org.hito.admin.backup.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.admin.backup.Backups;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for the backup status, for administrators and auditors. */
@RestController
class BackupApi {

    private final Backups backups;

    BackupApi(Backups backups) {
        this.backups = backups;
    }

    @GetMapping("/api/backups")
    @Operation(summary = "Read the status of backups")
    Backups.BackupStatus standing() {
        return backups.status();
    }
}
