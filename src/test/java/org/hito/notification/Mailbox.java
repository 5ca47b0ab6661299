package org.hito.notification;

import java.util.List;
import java.util.UUID;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

/** Lets tests in other packages read the mail that a person receives. */
@TestComponent
@Import(TestDoor.class)
public class Mailbox {

    private final TestDoor door;
    private final MailRounds rounds;
    private final JdbcTemplate jdbc;

    Mailbox(TestDoor door, MailRounds rounds, JdbcTemplate jdbc) {
        this.door = door;
        this.rounds = rounds;
        this.jdbc = jdbc;
    }

    public void create(UUID person) {
        jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationScene.address(person), person);
    }

    /** Delivers all waiting mail first. */
    public List<Mail> of(UUID person) {
        rounds.round();
        return door.to(person);
    }
}
