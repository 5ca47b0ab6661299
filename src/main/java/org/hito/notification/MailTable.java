package org.hito.notification;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.notification.MailRenderer.RenderedMail;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to mails. */
@Component
class MailTable {

    private static final Rows<Mail> ROW = Rows.of(Mail.class);

    private final JdbcClient jdbc;

    MailTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Adds a mail to a contact without an account. It is deleted with that contact's data. */
    void addForContact(UUID id, UUID contact, String language, RenderedMail renderedMail, Instant now) {
        jdbc.sql("""
                        INSERT INTO notification_mail (id, contact, kind, language, subject, plain, html, at, state, next_try)
                        VALUES (:id, :contact, :kind, :language, :subject, :plain, :html, :now, 'WAITING', :now)
                        """)
                .param("id", id)
                .param("contact", contact)
                .param("kind", Mail.CONTACT)
                .param("language", language)
                .param("subject", renderedMail.subject())
                .param("plain", renderedMail.plain())
                .param("html", renderedMail.html())
                .param("now", Timestamp.from(now))
                .update();
    }

    /** Adds a mail to a configured address. Adding the same id again does nothing. */
    void addForAddress(UUID id, String address, String language, RenderedMail renderedMail, Instant now) {
        jdbc.sql("""
                        INSERT INTO notification_mail (id, address, kind, language, subject, plain, html, at, state, next_try)
                        VALUES (:id, :address, :kind, :language, :subject, :plain, :html, :now, 'WAITING', :now)
                        ON CONFLICT (id) DO NOTHING
                        """)
                .param("id", id)
                .param("address", address)
                .param("kind", Mail.CHECKPOINT)
                .param("language", language)
                .param("subject", renderedMail.subject())
                .param("plain", renderedMail.plain())
                .param("html", renderedMail.html())
                .param("now", Timestamp.from(now))
                .update();
    }

    void add(UUID id, UUID person, String kind, String language, RenderedMail renderedMail, Instant at, Instant now) {
        jdbc.sql("""
                        INSERT INTO notification_mail (id, person, kind, language, subject, plain, html, calendar, at, state, next_try)
                        VALUES (:id, :person, :kind, :language, :subject, :plain, :html, :calendar, :at, 'WAITING', :now)
                        """)
                .param("id", id)
                .param("person", person)
                .param("kind", kind)
                .param("language", language)
                .param("subject", renderedMail.subject())
                .param("plain", renderedMail.plain())
                .param("html", renderedMail.html())
                .param("calendar", renderedMail.calendar())
                .param("at", Timestamp.from(at))
                .param("now", Timestamp.from(now))
                .update();
    }

    /**
     * Claims a waiting mail, so that no other caller gets it before the given time. Mails with fewer attempts come first, so
     * that one which pauses the queue every time cannot block the others.
     */
    Optional<Mail> claim(Instant now, Instant until) {
        return jdbc.sql("""
                        UPDATE notification_mail SET next_try = :until, tries = tries + 1 WHERE id = (
                          SELECT id FROM notification_mail WHERE state = 'WAITING' AND next_try <= :now
                          ORDER BY tries, next_try, id LIMIT 1 FOR UPDATE SKIP LOCKED)
                        RETURNING *
                        """)
                .param("now", Timestamp.from(now))
                .param("until", Timestamp.from(until))
                .query(ROW)
                .optional();
    }

    /** Clears the body of a delivered mail that contains a secret link. */
    void clearBody(UUID id) {
        jdbc.sql("UPDATE notification_mail SET plain = '', html = '' WHERE id = ?")
                .param(id)
                .update();
    }

    void sent(UUID id, Instant now) {
        jdbc.sql(
                        "UPDATE notification_mail SET state = 'SENT', sent_at = ?, last_error = NULL WHERE id = ? AND state <> 'SENT'")
                .params(Timestamp.from(now), id)
                .update();
    }

    void failed(UUID id, Mail.State state, Instant nextTry, String error) {
        jdbc.sql(
                        "UPDATE notification_mail SET state = ?, next_try = ?, last_error = ? WHERE id = ? AND state <> 'SENT'")
                .params(state.name(), Timestamp.from(nextTry), error, id)
                .update();
    }

    /** Retries one mail, or all unsent ones if the id is null, and returns their number. */
    int retry(@Nullable UUID id, Instant now) {
        return jdbc.sql("""
                        UPDATE notification_mail SET state = 'WAITING', next_try = :now
                        WHERE state <> 'SENT' AND tries > 0 AND (:id::uuid IS NULL OR id = :id::uuid)
                        """).param("now", Timestamp.from(now)).param("id", id).update();
    }

    Optional<Mail> find(UUID id) {
        return jdbc.sql("SELECT * FROM notification_mail WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional();
    }

    /** Newest first. */
    List<Mail> page(@Nullable UUID person, Mail.@Nullable State state, @Nullable Cursor after, int rows) {
        var query = jdbc.sql("SELECT * FROM notification_mail WHERE true"
                        + (person == null ? "" : " AND person = :person")
                        + (state == null ? "" : " AND state = :state")
                        + (after == null ? "" : " AND (at, id) < (:at::timestamptz, :id::uuid)")
                        + " ORDER BY at DESC, id DESC LIMIT :rows")
                .param("rows", rows);
        query = person == null ? query : query.param("person", person);
        query = state == null ? query : query.param("state", state.name());
        query = after == null ? query : query.param("at", after.part(0)).param("id", after.part(1));
        return query.query(ROW).list();
    }

    /** @param delayed mails that wait because they have failed or the queue is paused */
    record Undelivered(int refused, int delayed) {}

    Undelivered undelivered(Instant refusedSince, Instant writtenBefore) {
        return jdbc.sql("""
                        SELECT (SELECT count(*) FROM notification_mail WHERE state = 'REFUSED' AND next_try > ?) AS refused,
                          (SELECT count(*) FROM notification_mail WHERE state = 'WAITING' AND at < ?
                                  AND (last_error IS NOT NULL OR EXISTS (SELECT FROM notification_pause))) AS delayed
                        """)
                .params(Timestamp.from(refusedSince), Timestamp.from(writtenBefore))
                .query((row, n) -> new Undelivered(row.getInt("refused"), row.getInt("delayed")))
                .single();
    }

    Map<UUID, Instant> rejectedAccountMails(Collection<UUID> people) {
        Map<UUID, Instant> latest = new HashMap<>();
        jdbc.sql(
                        "SELECT person, max(at) FROM notification_mail WHERE person = ANY (?) AND kind = ? AND state = 'REFUSED' GROUP BY person")
                .param(people.toArray(UUID[]::new))
                .param(Mail.ACCOUNT)
                .query(row -> {
                    latest.put(row.getObject(1, UUID.class), row.getTimestamp(2).toInstant());
                });
        return latest;
    }

    Map<UUID, Instant> lastUnsent(Collection<UUID> contacts) {
        Map<UUID, Instant> latest = new HashMap<>();
        jdbc.sql(
                        "SELECT contact, max(at) FROM notification_mail WHERE contact = ANY (?) AND state <> 'SENT' GROUP BY 1")
                .param(contacts.toArray(UUID[]::new))
                .query(row -> {
                    latest.put(row.getObject(1, UUID.class), row.getTimestamp(2).toInstant());
                });
        return latest;
    }

    void deleteUnsent(UUID contact, Predicate<String> text) {
        List<Mail> unsent = jdbc.sql("SELECT * FROM notification_mail WHERE contact = ? AND state <> 'SENT'")
                .param(contact)
                .query(ROW)
                .list();
        unsent.stream()
                .filter(it -> text.test(it.plain()))
                .forEach(it -> jdbc.sql("DELETE FROM notification_mail WHERE id = ? AND state <> 'SENT'")
                        .param(it.id())
                        .update());
    }

    void deleteUnsentAccountMails(UUID person) {
        jdbc.sql("DELETE FROM notification_mail WHERE person = ? AND kind = ? AND state <> 'SENT'")
                .params(person, Mail.ACCOUNT)
                .update();
    }

    /** Deletes the mails sent before that time and returns their number. */
    int deleteSentBefore(Instant before) {
        return jdbc.sql("DELETE FROM notification_mail WHERE state = 'SENT' AND sent_at < ?")
                .param(Timestamp.from(before))
                .update();
    }
}
