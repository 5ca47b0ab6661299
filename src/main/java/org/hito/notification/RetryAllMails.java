package org.hito.notification;

import java.time.Clock;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;

/** Queues all failed mails for another attempt now. */
@CommandRoute(
        name = "retry-all-mails",
        summary = "Retry all failed mails",
        page = "/mail-queue/retry",
        operation = "mailQueue_retryAll",
        notice = "notification.queue.retried",
        back = "/mail-queue")
class RetryAllMails implements ButtonCommand<None, RetryAllMails.Retried> {

    /** @param retried the number of mails that were queued again */
    public record Retried(int retried) {}

    private final MailTable mails;
    private final OutboxTable outbox;
    private final People people;
    private final AuditLog auditLog;
    private final Clock clock;
    private final MailPauseTable pause;

    RetryAllMails(
            MailTable mails, OutboxTable outbox, People people, AuditLog auditLog, Clock clock, MailPauseTable pause) {
        this.mails = mails;
        this.outbox = outbox;
        this.people = people;
        this.auditLog = auditLog;
        this.clock = clock;
        this.pause = pause;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public Retried execute(None none) {
        int count = mails.retry(null, clock.instant()) + outbox.retry(clock.instant());
        pause.retry(clock.instant());
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, NotificationAuditEvents.ALL_RETRIED)
                .with("count", count));
        return new Retried(count);
    }
}
