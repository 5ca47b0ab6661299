package org.hito.notification;

import java.time.Clock;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;

/** Queues an unsent mail for another attempt now. */
@CommandRoute(
        name = "retry-mail",
        summary = "Retry an unsent mail",
        page = "/mail-queue/{id:uuid}/retry",
        api = "POST /api/mail-queue/mails/{id:uuid}/retry",
        operation = "mailQueue_retry",
        notice = "notification.queue.retried")
class RetryMail implements ButtonCommand<UUID, MailQueueMonitor.QueuedMail>, SubjectLoader<UUID> {

    private final MailQueueMonitor queue;
    private final MailTable mails;
    private final People people;
    private final AuditLog auditLog;
    private final Clock clock;
    private final MailPauseTable pause;

    RetryMail(
            MailQueueMonitor queue,
            MailTable mails,
            People people,
            AuditLog auditLog,
            Clock clock,
            MailPauseTable pause) {
        this.queue = queue;
        this.mails = mails;
        this.people = people;
        this.auditLog = auditLog;
        this.clock = clock;
        this.pause = pause;
    }

    @Override
    public UUID find(Target target) {
        return target.id("problem.mail-not-found");
    }

    @Override
    public String page(UUID id) {
        return "/mail-queue";
    }

    @Override
    public Permission permission(UUID id) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public MailQueueMonitor.QueuedMail execute(UUID id) {
        Mail mail = mails.find(id).orElseThrow(() -> new NotFound("problem.mail-not-found"));
        if (mail.state() == Mail.State.SENT) {
            throw StateConflict.harmless("problem.mail-sent");
        }
        mails.retry(id, clock.instant());
        pause.retry(clock.instant());
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, NotificationAuditEvents.RETRIED)
                .with("mail", id.toString()));
        return queue.line(mails.find(id).orElse(mail));
    }
}
