package org.hito.firms.question;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.SecretToken;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the questions sent to firms. */
@Component
class FirmQuestionTable {

    private static final Rows<FirmQuestion> ROW = Rows.of(FirmQuestion.class);

    private static final String SELECT = """
            SELECT q.*, o.id AS firm_id, o.name AS firm_name FROM business_question q JOIN organisation_view o ON o.id = q.organisation
            """;

    private final JdbcClient jdbc;

    FirmQuestionTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns false if the firm was already asked about that answer. */
    boolean add(FirmQuestion it, @Nullable String secret) {
        return jdbc.sql("""
                                INSERT INTO business_question (id, initiative, organisation, about, answer, encounter, subject, contact, hash,
                                  asked_at, closed_at)
                                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (answer) DO NOTHING
                                """)
                        .param(it.id())
                        .param(it.initiative())
                        .param(it.firm().id())
                        .param(it.about().name())
                        .param(it.answer())
                        .param(it.encounter())
                        .param(it.subject())
                        .param(it.contact())
                        .param(secret == null ? null : SecretToken.hash(secret))
                        .param(Timestamp.from(it.askedAt()))
                        .param(it.closedAt() == null ? null : Timestamp.from(it.closedAt()))
                        .update()
                == 1;
    }

    Optional<FirmQuestion> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE q.id = ?").param(id).query(ROW).optional();
    }

    List<FirmQuestion> all(Collection<UUID> ids) {
        return RequestCache.read(
                new All(Set.copyOf(ids)),
                () -> jdbc.sql(SELECT + " WHERE q.id = ANY (?)")
                        .param(ids.toArray(UUID[]::new))
                        .query(ROW)
                        .list());
    }

    private record All(Set<UUID> ids) {}

    Optional<FirmQuestion> findBySecret(String secret) {
        return jdbc.sql(SELECT + " WHERE q.hash = ?")
                .param(SecretToken.hash(secret))
                .query(ROW)
                .optional();
    }

    /** Returns an initiative's open questions, oldest first. */
    List<FirmQuestion> open(UUID initiative) {
        return jdbc.sql(SELECT + " WHERE q.initiative = ? AND q.closed_at IS NULL ORDER BY q.asked_at, q.id")
                .param(initiative)
                .query(ROW)
                .list();
    }

    /** Returns a firm's open questions, oldest first. */
    List<FirmQuestion> waiting(UUID organisation) {
        return jdbc.sql(SELECT + " WHERE q.organisation = ? AND q.closed_at IS NULL ORDER BY q.asked_at, q.id")
                .param(organisation)
                .query(ROW)
                .list();
    }

    /** Returns a firm's questions about events, answered or not, newest first. */
    List<FirmQuestion> aboutFirmEvents(UUID organisation) {
        return jdbc.sql(SELECT + " WHERE q.organisation = ? AND q.encounter IS NOT NULL ORDER BY q.asked_at DESC, q.id")
                .param(organisation)
                .query(ROW)
                .list();
    }

    /** Returns the open questions about a firm event. */
    List<FirmQuestion> openAbout(UUID firmEvent) {
        return jdbc.sql(SELECT + " WHERE q.encounter = ? AND q.closed_at IS NULL ORDER BY q.asked_at, q.id")
                .param(firmEvent)
                .query(ROW)
                .list();
    }

    /** Returns all questions about another subject, newest first. */
    List<FirmQuestion> aboutSubject(UUID subject) {
        return RequestCache.read(
                new AboutSubject(subject),
                () -> jdbc.sql(SELECT + " WHERE q.subject = ? ORDER BY q.asked_at DESC, q.id")
                        .param(subject)
                        .query(ROW)
                        .list());
    }

    private record AboutSubject(UUID subject) {}

    /** Includes closed questions. */
    List<FirmQuestion> aboutFirmEvent(UUID firmEvent) {
        return jdbc.sql(SELECT + " WHERE q.encounter = ?")
                .param(firmEvent)
                .query(ROW)
                .list();
    }

    /** The notifications of a need's answers, and the questions about their outcomes. */
    List<FirmQuestion> aboutNeedOrCharge(UUID subject) {
        return jdbc.sql(
                        SELECT
                                + " WHERE q.subject = :id OR q.answer = ANY (ARRAY(SELECT id FROM business_answer WHERE need = :id))")
                .param("id", subject)
                .query(ROW)
                .list();
    }

    void delete(UUID id) {
        jdbc.sql("DELETE FROM business_question WHERE id = ?").param(id).update();
    }

    Optional<FirmQuestion> ofAnswer(UUID answer) {
        return jdbc.sql(SELECT + " WHERE q.answer = ?").param(answer).query(ROW).optional();
    }

    /** Counts a reply. Returns false if the limit is reached; safe against concurrent replies. */
    boolean reply(FirmQuestion it, Instant now) {
        return jdbc.sql("""
                                UPDATE business_question SET replies = replies + 1, closed_at = coalesce(closed_at, ?)
                                WHERE id = ? AND replies < ?
                                """)
                        .params(Timestamp.from(now), it.id(), it.about().replies())
                        .update()
                == 1;
    }

    /** Returns false if it was already closed. */
    boolean close(UUID id, Instant now) {
        return jdbc.sql("UPDATE business_question SET closed_at = ? WHERE id = ? AND closed_at IS NULL")
                        .params(Timestamp.from(now), id)
                        .update()
                == 1;
    }

    /** Disables the question's link. */
    void withdraw(UUID id) {
        jdbc.sql("UPDATE business_question SET hash = NULL WHERE id = ?")
                .param(id)
                .update();
    }

    record Due(UUID answer, UUID initiative) {}

    /** Returns the current answers to needs whose outcome is due and has not been requested yet. */
    List<Due> due(LocalDate today) {
        return jdbc.sql("""
                        SELECT a.id AS answer, n.initiative
                        FROM business_answer a JOIN business_need n ON n.id = a.need JOIN initiative_view i ON i.id = n.initiative
                        WHERE a.ask_on <= ? AND n.organisation IS NOT NULL AND i.status NOT IN ('ON_HOLD', 'CLOSED')
                          AND NOT EXISTS (SELECT 1 FROM business_answer later WHERE later.need = a.need AND later.at > a.at)
                          AND NOT EXISTS (SELECT 1 FROM business_outcome o WHERE o.answer = a.id)
                          AND NOT EXISTS (SELECT 1 FROM business_question q WHERE q.answer = a.id)
                        ORDER BY a.ask_on, a.id
                        """).param(today).query(Rows.of(Due.class)).list();
    }
}
