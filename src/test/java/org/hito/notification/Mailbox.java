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

    private final RecordingMailSender door;
    private final MailJob rounds;
    private final JdbcTemplate jdbc;

    Mailbox(RecordingMailSender door, MailJob rounds, JdbcTemplate jdbc) {
        this.door = door;
        this.rounds = rounds;
        this.jdbc = jdbc;
    }

    public void create(UUID person) {
        jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationScene.address(person), person);
    }

    /** The plain texts of the mails to an address. Delivers all waiting mail first. */
    public List<String> to(String address) {
        rounds.run();
        return door.gone.stream()
                .filter(it -> address.equals(it.reader().email()))
                .map(it -> it.mail().plain())
                .toList();
    }

    /** Queues the reminders that are due. */
    public void sendReminders() {
        rounds.runTimedWork();
    }

    /** The mail server rejects the recipients of all waiting mail. */
    public void rejectWaiting() {
        door.shut = Optional.of(new SendFailed(FailureReason.RECIPIENT_REJECTED, "550 No such user"));
        try {
            rounds.run();
        } finally {
            door.shut = Optional.empty();
        }
    }

    /** Delivers all waiting mail first. */
    public List<Mail> of(UUID person) {
        rounds.run();
        return door.to(person);
    }
}
