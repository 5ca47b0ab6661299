package org.hito.notification;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records which person is notified of which event, once each. A row without a mail waits for the daily mail. */
@Component
class MailNotificationTable {

    private final JdbcClient jdbc;

    MailNotificationTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns false if the person has already been notified. */
    boolean add(UUID occasion, UUID person, @Nullable UUID mail, Instant at) {
        return jdbc.sql("""
                                INSERT INTO notification_notice (occasion, person, mail, at) VALUES (:occasion, :person, :mail, :at)
                                ON CONFLICT DO NOTHING
                                """)
                        .param("occasion", occasion)
                        .param("person", person)
                        .param("mail", mail)
                        .param("at", Timestamp.from(at))
                        .update()
                == 1;
    }

    record Waiting(UUID person, OutboxEvent occasion) {}

    /** The notifications from before that time that wait for the daily mail, by person. Only one caller at a time gets them. */
    List<Waiting> waitingSinceBefore(Instant moment) {
        boolean alone = jdbc.sql("SELECT pg_try_advisory_xact_lock(hashtext('notification.daily'))")
                .query(Boolean.class)
                .single();
        return alone
                ? jdbc.sql("""
                                SELECT n.person, o.* FROM notification_notice n JOIN notification_outbox o ON o.id = n.occasion
                                WHERE n.mail IS NULL AND n.at < ? ORDER BY n.person, o.at, o.id
                                """)
                        .param(Timestamp.from(moment))
                        .query((row, n) ->
                                new Waiting(row.getObject("person", UUID.class), OutboxTable.OCCASION.mapRow(row, n)))
                        .list()
                : List.of();
    }

    void mailed(UUID occasion, UUID person, UUID mail) {
        jdbc.sql("UPDATE notification_notice SET mail = ? WHERE occasion = ? AND person = ?")
                .params(mail, occasion, person)
                .update();
    }

    /** Deletes a notification that is no longer relevant or wanted. */
    void drop(UUID occasion, UUID person) {
        jdbc.sql("DELETE FROM notification_notice WHERE occasion = ? AND person = ?")
                .params(occasion, person)
                .update();
    }

    /** The events that a mail reports. */
    List<OutboxEvent> ofMail(UUID mail) {
        return jdbc.sql(
                        "SELECT o.* FROM notification_notice n JOIN notification_outbox o ON o.id = n.occasion WHERE n.mail = ? ORDER BY o.at, o.id")
                .param(mail)
                .query(OutboxTable.OCCASION)
                .list();
    }
}
