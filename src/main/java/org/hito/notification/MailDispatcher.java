package org.hito.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.MessageHold;
import org.hito.identity.Addressee;
import org.hito.notification.smtp.FailureReason;
import org.hito.notification.smtp.FailureReason.Effect;
import org.hito.notification.smtp.MailErrorText;
import org.hito.notification.smtp.SendFailed;
import org.hito.platform.scheduling.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Sends queued mails one by one, outside any transaction: it claims a mail (committed, so that no other instance takes it),
 * sends it and stores the result. After a crash between sending and storing, the mail is sent again with the same Message-ID
 * when the claim expires. This cannot be prevented; only the receiver can detect the duplicate.
 *
 * <p>A failure of the server or of the sender's account pauses the whole queue. After the pause, one instance tries one mail,
 * and the others follow only if the server is back.
 */
@Component
class MailDispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(MailDispatcher.class);

    /** Longer than all SMTP timeouts together. */
    private static final Duration CLAIM = Duration.ofMinutes(5);

    static final Backoff RETRY = new Backoff(Duration.ofSeconds(30), Duration.ofHours(1));

    /** Shorter than a single mail's longest delay, because new mails with password links wait too. */
    private static final Backoff PAUSE = new Backoff(RETRY.first(), Duration.ofMinutes(15));

    /** The time for which mail servers usually retry. */
    private static final Duration GIVE_UP = Duration.ofDays(5);

    private final MailTable mails;
    private final MailRecipients mailRecipients;
    private final MailNotificationTable notifications;
    private final NotificationKinds notificationKinds;
    private final Optional<MailTransport> transport;
    private final Clock clock;
    private final MessageHold hold;
    private final MailPauseTable pause;

    MailDispatcher(
            MailTable mails,
            MailRecipients mailRecipients,
            MailNotificationTable notifications,
            NotificationKinds notificationKinds,
            ObjectProvider<MailTransport> transport,
            Clock clock,
            MessageHold hold,
            MailPauseTable pause) {
        this.mails = mails;
        this.mailRecipients = mailRecipients;
        this.notifications = notifications;
        this.notificationKinds = notificationKinds;
        this.transport = Optional.ofNullable(transport.getIfAvailable());
        this.clock = clock;
        this.hold = hold;
        this.pause = pause;
    }

    /** Sends the mails that are due, until none is left or a failure shows that the others would fail too. */
    void sendDue() {
        if (hold.isActive()) {
            return;
        }
        transport.ifPresent(it -> {
            try (MailTransport.Batch batch = it.openBatch()) {
                boolean more = true;
                while (more) {
                    more = sendNext(batch, it.displaysOnly());
                }
            }
        });
    }

    /** Returns whether to go on with another mail. */
    private boolean sendNext(MailTransport.Batch batch, boolean displaysOnly) {
        int failures = pause.failures();
        if (failures > 0 && !pause.claimAttempt(now(), now().plus(CLAIM))) {
            return false;
        }
        Optional<Delivery> next = claimNext();
        if (next.isPresent()) {
            Mail mail = next.get().mail();
            try {
                batch.send(mail, next.get().reader(), displaysOnly ? List.of() : attachments(mail));
                mails.sent(mail.id(), now());
                if (mail.kind().equals(Mail.ACCOUNT) && !displaysOnly) {
                    mails.clearBody(mail.id());
                }
                if (mail.person() != null) {
                    notificationKinds.delivered(notifications.ofMail(mail.id()), mail.person());
                }
            } catch (SendFailed failure) {
                if (failure.reason().effect() == Effect.ALL_WAIT) {
                    pauseQueue(mail, failure, failures + 1);
                    return false;
                }
                deferOrRefuse(mail, failure);
            }
        }
        if (failures > 0) {
            pause.end();
            LOG.info("The mail queue is no longer paused");
        }
        return next.isPresent();
    }

    private record Delivery(Mail mail, Addressee reader) {}

    /** Claims the next due mail that still has a recipient, and refuses those before it that have none. */
    private Optional<Delivery> claimNext() {
        while (true) {
            Mail mail = mails.claim(now(), now().plus(CLAIM)).orElse(null);
            if (mail == null) {
                return Optional.empty();
            }
            Optional<Addressee> reader = mailRecipients.of(mail);
            if (reader.isPresent()) {
                return Optional.of(new Delivery(mail, reader.get()));
            }
            deferOrRefuse(mail, new SendFailed(FailureReason.RECIPIENT_REJECTED, "no-address"));
        }
    }

    private void pauseQueue(Mail mail, SendFailed failure, int failures) {
        pause.save(failures, failure.reason(), now().plus(PAUSE.after(failures)));
        // The mail is not at fault, so only the pause delays it.
        mails.failed(mail.id(), Mail.State.WAITING, now(), failure.detail());
        if (failures == 1) {
            LOG.warn("The mail server is not accepting mail, so the mail queue is paused: {}", failure.detail());
        }
    }

    private void deferOrRefuse(Mail mail, SendFailed failure) {
        Effect effect = failure.reason().effect();
        boolean refused = effect == Effect.REFUSE
                || (effect == Effect.RETRY && mail.at().plus(GIVE_UP).isBefore(now()));
        mails.failed(
                mail.id(),
                refused ? Mail.State.REFUSED : Mail.State.WAITING,
                now().plus(RETRY.after(mail.tries())),
                failure.detail());
        UUID recipient = mail.person();
        if (refused && recipient != null) {
            notificationKinds.undelivered(notifications.ofMail(mail.id()), recipient);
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

    private Instant now() {
        return clock.instant();
    }
}
