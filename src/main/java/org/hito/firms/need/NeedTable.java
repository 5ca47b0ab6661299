package org.hito.firms.need;

import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.lookup.InitiativeProjects;
import org.hito.platform.RequestCache;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to needs, each with its current answer and outcome. */
@Component
class NeedTable {

    static final String INITIATIVE = "SELECT initiative FROM business_need WHERE id = :id";

    private static final Rows<Need> ROW = Rows.of(Need.class);

    /** Looks up names row by row, because joins would read whole tables for an as-of date. */
    private static final String SELECT = """
            SELECT * FROM (
              SELECT n.*, o.id AS firm_id, o.name AS firm_name, a.id AS answer_id, a.kind AS answer_kind,
                coalesce(a.service, a.project, a.encounter) AS answer_about, coalesce(s.name, p.name, e.name) AS answer_name, a.words AS answer_words,
                a.ask_on AS answer_ask_on, a.person AS answer_person, a.at AS answer_at, t.gained AS answer_outcome_gained,
                t.content AS answer_outcome_content, t.at AS answer_outcome_at,
                r.institution AS referred_institution, r.referred_on AS referred_day,
                CASE WHEN r.institution IS NOT NULL THEN 'ANSWERED'
                  WHEN a.id IS NULL THEN 'OPEN' WHEN a.kind = 'NOTHING' THEN 'NOT_ANSWERED' ELSE 'ANSWERED' END AS standing
              FROM business_need n
              LEFT JOIN LATERAL (SELECT id, name FROM organisation_view WHERE id = n.organisation OFFSET 0) o ON true
              LEFT JOIN LATERAL (SELECT * FROM business_answer WHERE need = n.id %s) a ON true
              LEFT JOIN LATERAL (SELECT name FROM cluster_service WHERE id = a.service OFFSET 0) s ON true
              LEFT JOIN LATERAL (SELECT name FROM (%s) named WHERE id = a.project OFFSET 0) p ON true
              LEFT JOIN LATERAL (SELECT name FROM encounter WHERE id = a.encounter OFFSET 0) e ON true
              LEFT JOIN business_outcome t ON t.answer = a.id
              LEFT JOIN LATERAL (SELECT institution, referred_on FROM business_referral
                WHERE need = n.id AND outcome IN ('PENDING', 'OBTAINED') ORDER BY referred_on DESC, id LIMIT 1) r ON true
            ) n
            """;

    private final JdbcClient jdbc;
    private final String select;
    private final String selectWithAnswer;
    private final InitiativeLocks locks;

    NeedTable(JdbcClient jdbc, InitiativeProjects projects, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.select = SELECT.formatted("ORDER BY at DESC, id LIMIT 1", projects.namesQuery());
        this.selectWithAnswer = SELECT.formatted("AND id = :answer", projects.namesQuery());
        this.locks = locks;
    }

    /** Selects every need with its answer and status. */
    String query() {
        return select;
    }

    /** Returns a page plus one row, newest first. */
    List<Need> page(UUID initiative, NeedFilter filter, @Nullable Cursor after, int rows) {
        return jdbc.sql(select + """
                        WHERE initiative = :initiative
                          AND (:standing::text IS NULL OR standing = :standing::text)
                          AND (:area::text IS NULL OR area = :area::text)
                          AND (:firm::uuid IS NULL OR organisation = :firm::uuid)
                          AND (:at::timestamptz IS NULL OR (at, id) < (:at::timestamptz, :id::uuid))
                        ORDER BY at DESC, id DESC LIMIT :rows
                        """)
                .param("initiative", initiative)
                .param("standing", name(filter.standing()))
                .param("area", name(filter.area()))
                .param("firm", filter.firm())
                .param("at", after == null ? null : Timestamp.from(after.instant(0)))
                .param("id", after == null ? null : after.id(1))
                .param("rows", rows)
                .query(ROW)
                .list();
    }

    /** @param firm null for all firms */
    SqlSource<Need> source(UUID initiative, @Nullable UUID firm) {
        String where = " WHERE initiative = :initiative" + (firm == null ? "" : " AND organisation = :firm");
        return SqlSource.of(jdbc, select + where, ROW)
                .countedBy("SELECT id, at FROM business_need" + where)
                .param("initiative", initiative)
                .param("firm", firm)
                .descending(SortKey.time("at"));
    }

    List<Need> of(UUID initiative) {
        return jdbc.sql(select + " WHERE initiative = ? ORDER BY at DESC, id DESC")
                .param(initiative)
                .query(ROW)
                .list();
    }

    /** The array makes PostgreSQL find the needs with an answer or a referral before it joins anything. */
    List<Need> answered(UUID initiative) {
        return jdbc.sql(select + """
                        WHERE standing = 'ANSWERED' AND id = ANY (ARRAY(
                          SELECT id FROM business_need WHERE initiative = ?
                            AND id IN (SELECT need FROM business_answer UNION ALL SELECT need FROM business_referral)))
                        """).param(initiative).query(ROW).list();
    }

    /** Returns a firm's needs in all initiatives. */
    List<Need> ofFirm(UUID organisation) {
        return RequestCache.read(
                new OfFirm(organisation),
                () -> jdbc.sql(select + " WHERE organisation = ? ORDER BY at DESC, id DESC")
                        .param(organisation)
                        .query(ROW)
                        .list());
    }

    private record OfFirm(UUID organisation) {}

    /** The need with this answer, even if a later one has replaced it. */
    Optional<Need> answeredBy(UUID answer) {
        return jdbc.sql(selectWithAnswer + " WHERE id = (SELECT need FROM business_answer WHERE id = :answer)")
                .param("answer", answer)
                .query(ROW)
                .optional();
    }

    Optional<Need> find(UUID id) {
        return jdbc.sql(select + " WHERE id = ?").param(id).query(ROW).optional();
    }

    /** Locks the need, so that its answers are recorded one at a time. */
    Optional<Need> lock(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return find(id);
    }

    /** @param form the phase form in which it was entered, or null */
    void add(Need it, @Nullable String form) {
        jdbc.sql("""
                        INSERT INTO business_need (id, initiative, organisation, what, area, source, form, said_on, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.initiative())
                .param(it.firm() == null ? null : it.firm().id())
                .param(it.what())
                .param(name(it.area()))
                .param(it.source().name())
                .param(form)
                .param(it.saidOn())
                .param(it.person())
                .param(Timestamp.from(it.at()))
                .update();
    }

    /** Returns the needs that were entered in a phase form. */
    List<Need> enteredInForm(UUID initiative, String form) {
        return jdbc.sql(select + " WHERE initiative = ? AND form = ? ORDER BY id")
                .params(initiative, form)
                .query(ROW)
                .list();
    }

    /** Returns false for a need with referrals, which stays. */
    boolean drop(UUID id) {
        return jdbc.sql(
                                "DELETE FROM business_need n WHERE id = ? AND NOT EXISTS (SELECT 1 FROM business_referral WHERE need = n.id)")
                        .param(id)
                        .update()
                == 1;
    }

    void answer(UUID need, NeedAnswer it) {
        jdbc.sql("""
                        INSERT INTO business_answer (id, need, kind, service, project, encounter, words, ask_on, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(need)
                .param(it.kind().name())
                .param(it.kind() == AnswerKind.SERVICE ? it.about() : null)
                .param(it.kind() == AnswerKind.PROJECT ? it.about() : null)
                .param(it.kind() == AnswerKind.ENCOUNTER ? it.about() : null)
                .param(it.words())
                .param(it.askOn())
                .param(it.person())
                .param(Timestamp.from(it.at()))
                .update();
    }

    /** Returns false if the outcome was already recorded. */
    boolean outcome(UUID answer, NeedAnswer.Outcome it, @Nullable UUID person) {
        return jdbc.sql("""
                                INSERT INTO business_outcome (answer, gained, content, person, at) VALUES (?, ?, ?, ?, ?)
                                ON CONFLICT DO NOTHING
                                """)
                        .param(answer)
                        .param(it.gained())
                        .param(it.content().name())
                        .param(person)
                        .param(Timestamp.from(it.at()))
                        .update()
                == 1;
    }

    private static @Nullable String name(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.name();
    }
}
