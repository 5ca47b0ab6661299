package org.hito.notification;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.notification.smtp.FailureReason;
import org.hito.notification.smtp.SendFailed;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

/** Lets tests in other packages read the mail that a person receives. */
@TestComponent
@Import(RecordingMailSender.class)
public class Mailbox {

    private final RecordingMailSender sender;
    private final MailJob mailJob;
    private final JdbcTemplate jdbc;

    Mailbox(RecordingMailSender sender, MailJob mailJob, JdbcTemplate jdbc) {
        this.sender = sender;
        this.mailJob = mailJob;
        this.jdbc = jdbc;
    }

    public void create(UUID person) {
        jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(person), person);
    }

    /** The plain texts of the mails to an address. Delivers all waiting mail first. */
    public List<String> to(String address) {
        mailJob.run();
        return sender.gone.stream()
                .filter(it -> address.equals(it.reader().email()))
                .map(it -> it.mail().plain())
                .toList();
    }

    /** Queues the reminders that are due. */
    public void sendReminders() {
        mailJob.runTimedWork();
    }

    /** The mail server rejects the recipients of all waiting mail. */
    public void rejectWaiting() {
        sender.shut = Optional.of(new SendFailed(FailureReason.RECIPIENT_REJECTED, "550 No such user"));
        try {
            mailJob.run();
        } finally {
            sender.shut = Optional.empty();
        }
    }

    /** Delivers all waiting mail first. */
    public List<Mail> of(UUID person) {
        mailJob.run();
        return sender.to(person);
    }
}
