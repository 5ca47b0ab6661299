package org.hito.organisation.enrolment;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.organisation.register.ChainLink;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to enrolments. */
@Component
class EnrolmentTable {

    static final String INITIATIVE = "SELECT initiative FROM enrolment WHERE id = :id";

    static final Rows<Enrolment> ROW = Rows.of(Enrolment.class);

    static final String SELECT =
            "SELECT e.*, o.name AS firm FROM enrolment e JOIN organisation o ON o.id = e.organisation";

    private static final String NEWEST_FIRST = " ORDER BY e.requested_at DESC, e.id";

    /** An SQL condition that the row with this alias is no failed attempt that another one has replaced. */
    static String notSuperseded(String alias) {
        return """
                (%1$s.status NOT IN ('INCOMPLETE', 'NOT_ELIGIBLE') OR NOT EXISTS (
                    SELECT 1 FROM enrolment later
                    WHERE later.initiative = %1$s.initiative AND later.organisation = %1$s.organisation
                      AND (later.status IN ('REQUESTED', 'ENROLLED', 'TO_DECIDE')
                        OR (later.requested_at, %1$s.id) > (%1$s.requested_at, later.id))))
                """.formatted(alias);
    }

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;

    EnrolmentTable(JdbcClient jdbc, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.locks = locks;
    }

    /** Locks the firm while its initiatives are counted or one is added. */
    void lockFirm(UUID organisation) {
        jdbc.sql("SELECT id FROM organisation WHERE id = ? FOR UPDATE")
                .param(organisation)
                .query(UUID.class)
                .single();
    }

    Enrolment lock(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return get(id);
    }

    Enrolment get(UUID id) {
        return find(id).orElseThrow(() -> new NotFound("problem.enrolment-not-found"));
    }

    Optional<Enrolment> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE e.id = ?").param(id).query(ROW).optional();
    }

    List<Enrolment> all(Collection<UUID> ids) {
        return jdbc.sql(SELECT + " WHERE e.id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    /** Newest first. */
    List<Enrolment> of(UUID initiative) {
        return RequestCache.read(
                new OfInitiative(initiative),
                () -> jdbc.sql(SELECT + " WHERE e.initiative = ? AND " + notSuperseded("e") + NEWEST_FIRST)
                        .param(initiative)
                        .query(ROW)
                        .list());
    }

    private record OfInitiative(UUID initiative) {}

    /** Each firm's enrolment in an initiative: the active one, or else the newest. */
    Map<UUID, Enrolment> last(UUID initiative) {
        Map<UUID, Enrolment> last = new HashMap<>();
        of(initiative)
                .forEach(it -> last.merge(
                        it.organisation(), it, (newer, older) -> !newer.living() && older.living() ? older : newer));
        return last;
    }

    List<Enrolment> ofFirm(UUID organisation) {
        return jdbc.sql(SELECT + " WHERE e.organisation = ? AND " + notSuperseded("e") + NEWEST_FIRST)
                .param(organisation)
                .query(ROW)
                .list();
    }

    /** Initiatives other than this one in which the firm takes part, or for which it is proposed. */
    List<UUID> others(UUID organisation, UUID initiative) {
        return jdbc.sql(
                        "SELECT initiative FROM enrolment WHERE organisation = ? AND initiative <> ? AND status IN ('REQUESTED', 'ENROLLED', 'TO_DECIDE') ORDER BY requested_at")
                .params(organisation, initiative)
                .query(UUID.class)
                .list();
    }

    void add(Enrolment it) {
        jdbc.sql("""
                        INSERT INTO enrolment (id, initiative, organisation, chain_link, why, requested_by, requested_at, status)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.initiative())
                .param(it.organisation())
                .param(name(it.chainLink()))
                .param(it.why())
                .param(it.requestedBy())
                .param(Timestamp.from(it.requestedAt()))
                .param(it.status().name())
                .update();
    }

    void checked(UUID id, List<String> reasons, String decisionTable) {
        jdbc.sql("UPDATE enrolment SET reasons = ?, decision_table = ?, status = ? WHERE id = ?")
                .params(
                        reasons.toArray(String[]::new),
                        decisionTable,
                        (reasons.isEmpty() ? EnrolmentStatus.REQUESTED : Admission.status(reasons)).name(),
                        id)
                .update();
    }

    void identified(UUID id, UUID primaryInitiative, String fit) {
        jdbc.sql("UPDATE enrolment SET primary_initiative = ?, fit = ? WHERE id = ?")
                .params(primaryInitiative, fit, id)
                .update();
    }

    void end(UUID id, EnrolmentStatus status, @Nullable UUID by, Instant at, @Nullable String grounds) {
        jdbc.sql("UPDATE enrolment SET status = ?, decided_by = ?, decided_at = ?, grounds = ? WHERE id = ?")
                .param(status.name())
                .param(by)
                .param(Timestamp.from(at))
                .param(grounds)
                .param(id)
                .update();
    }

    Optional<UUID> identity(UUID organisation) {
        return jdbc.sql("SELECT initiative FROM organisation_identity WHERE organisation = ?")
                .param(organisation)
                .query(UUID.class)
                .optional();
    }

    void identity(UUID organisation, UUID initiative, UUID by, Instant at) {
        jdbc.sql("""
                        INSERT INTO organisation_identity (organisation, initiative, declared_by, declared_at) VALUES (?, ?, ?, ?)
                        ON CONFLICT (organisation) DO UPDATE SET initiative = excluded.initiative,
                          declared_by = excluded.declared_by, declared_at = excluded.declared_at
                        """).params(organisation, initiative, by, Timestamp.from(at)).update();
    }

    /** Deletes the firm's primary identity if it left that initiative, or is now in only one. */
    void forgetIdentity(UUID organisation, UUID left) {
        jdbc.sql("""
                        DELETE FROM organisation_identity WHERE organisation = :organisation AND (initiative = :left
                          OR (SELECT count(*) FROM enrolment WHERE organisation = :organisation AND status IN ('REQUESTED', 'ENROLLED', 'TO_DECIDE')) < 2)
                        """).param("organisation", organisation).param("left", left).update();
    }

    private static @Nullable String name(@Nullable ChainLink link) {
        return link == null ? null : link.name();
    }
}
