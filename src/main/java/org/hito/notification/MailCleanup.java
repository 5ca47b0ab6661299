package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import org.hito.identity.erasure.CleanupLog;
import org.hito.identity.erasure.MailRetention;
import org.hito.identity.erasure.RetentionHolds;
import org.hito.identity.erasure.StorageCategory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Deletes sent mails after their retention period. They contain names, and the audit log is the official record. */
@Component
class MailCleanup implements MailRetention {

    private final OutboxTable outbox;
    private final MailTable mails;
    private final NotificationSettings settings;
    private final RetentionHolds holds;
    private final CleanupLog cleanupLog;
    private final Clock clock;

    MailCleanup(
            OutboxTable outbox,
            MailTable mails,
            NotificationSettings settings,
            RetentionHolds holds,
            CleanupLog cleanupLog,
            Clock clock) {
        this.holds = holds;
        this.cleanupLog = cleanupLog;
        this.outbox = outbox;
        this.mails = mails;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public long days() {
        return settings.keep().toDays();
    }

    /** Deletes nothing while a retention hold covers all data. */
    @Transactional
    public void deleteExpired() {
        if (holds.onEverything()) {
            return;
        }
        Instant before = clock.instant().minus(settings.keep());
        cleanupLog.note(StorageCategory.MAILS, mails.deleteSentBefore(before));
        outbox.deleteProcessedBefore(before);
    }
}
