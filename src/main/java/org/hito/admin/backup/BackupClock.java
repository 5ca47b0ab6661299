package org.hito.admin.backup;

import jakarta.annotation.PreDestroy;
import org.hito.platform.RegularWork;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Asks every hour whether a backup is due. */
@Component
class BackupClock {

    private final Backups backups;
    private final RegularWork work = new RegularWork("backups", "Backups could not be looked after");

    BackupClock(Backups backups) {
        this.backups = backups;
    }

    @EventListener
    void start(ApplicationReadyEvent event) {
        work.beginOnTheHour(backups::next);
    }

    @PreDestroy
    void stop() {
        work.stop();
    }
}
