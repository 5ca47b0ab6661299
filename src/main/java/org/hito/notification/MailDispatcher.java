package org.hito.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hito.audit.MessageHold;
import org.hito.identity.Addressee;
import org.hito.notification.smtp.FailureReason;
import org.hito.notification.smtp.FailureReason.Effect;
import org.hito.notification.smtp.MailErrorText;
import org.hito.notification.smtp.SendFailed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Sends queued mails one by one, outside any transaction: it claims a mail (committed, so that no other instance takes it),
 * sends it and stores the result. After a crash between sending and storing, the mail is sent again with the same Message-ID
 * when the claim expires. This cannot be prevented; only the receiver can detect the duplicate.
 */
@Component
class MailDispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(MailDispatcher.class);

    /** Longer than all SMTP timeouts together. */
    private static final Duration CLAIM = Duration.ofMinutes(5);

    private final MailTable mails;
    private final MailRecipients readers;
    private final MailNotificationTable notifications;
    private final NotificationKinds notificationKinds;
    private final Optional<MailTransport> transport;
    private final Clock clock;
    private final MessageHold hold;
    private volatile boolean serverAway;

    MailDispatcher(
            MailTable mails,
            MailRecipients readers,
            MailNotificationTable notifications,
            NotificationKinds notificationKinds,
            ObjectProvider<MailTransport> transport,
            Clock clock,
            MessageHold hold) {
        this.mails = mails;
        this.readers = readers;
        this.notifications = notifications;
        this.notificationKinds = notificationKinds;
        this.transport = Optional.ofNullable(transport.getIfAvailable());
        this.clock = clock;
        this.hold = hold;
    }

    /** Sends the mails that are due, until none is left or a failure shows that the others would fail too. */
    void sendDue() {
        if (hold.isActive()) {
            return;
        }
        transport.ifPresent(open -> {
            boolean on = true;
            while (on) {
                Optional<Mail> mail = mails.claim(now(), now().plus(CLAIM));
                on = mail.isPresent() && send(mail.get(), open);
            }
        });
    }

    private boolean send(Mail mail, MailTransport open) {
        Addressee reader = readers.of(mail).orElse(null);
        try {
            if (reader == null) {
                throw new SendFailed(FailureReason.RECIPIENT_REJECTED, "no-address");
            }
            open.send(mail, reader, open.displaysOnly() ? List.of() : attachments(mail));
            mails.sent(mail.id(), now());
            if (mail.kind().equals(Mail.ACCOUNT) && !open.displaysOnly()) {
                mails.clearBody(mail.id());
            }
            logAvailability(false, "");
            return true;
        } catch (SendFailed failure) {
            String reason = failure.detail();
            Effect effect = failure.reason().effect();
            boolean away = effect == Effect.ALL_WAIT;
            boolean forGood =
                    effect == Effect.REFUSE || (effect == Effect.RETRY && MailBackoff.expired(mail.at(), now()));
            mails.failed(
                    mail.id(),
                    forGood ? Mail.State.REFUSED : Mail.State.WAITING,
                    now().plus(MailBackoff.after(mail.tries())),
                    reason);
            logAvailability(away, reason);
            return !away;
        }
    }

    /** Every mail links to its files, so one that cannot be produced does not hold the mail back. */
    private List<Attachment> attachments(Mail mail) {
        try {
            return mail.person() == null
                    ? List.of()
                    : notificationKinds.attachments(notifications.ofMail(mail.id()), mail.person());
        } catch (RuntimeException e) {
            LOG.error("Mail {} is sent without its attachments: {}", mail.id(), MailErrorText.cause(e));
            return List.of();
        }
    }

    /** Logs once when the mail server becomes unavailable and once when it recovers. */
    private void logAvailability(boolean away, String reason) {
        if (away != serverAway) {
            serverAway = away;
            if (away) {
                LOG.warn("The mail server does not take mail, which waits: {}", reason);
            } else {
                LOG.info("The mail server takes mail again");
            }
        }
    }

    private Instant now() {
        return clock.instant();
    }
}
