package org.hito.results.base;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.hito.results.ResultAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to mercantile register extracts. They are compared in SQL, so their tax ids stay in the database. */
@Component
class ExtractTable {

    private static final Rows<RegisterExtract> ROW = Rows.of(RegisterExtract.class);
    private static final String COLUMNS = """
            id, initiative, number, as_of, source, codes, chambers, chambers_counted, rows_read, rows_without_nit, rows_without_code,
            rows_other_status, firms, participating, compared_with, new_firms, closed_firms, withdrawn, digest,
            not_renewed, ciiu_revision, compared_revision, active_statuses
            """;

    /** Of some tax ids, those that are in the base, those that have not renewed and those that are cancelled. */
    record Matches(List<Long> active, List<Long> lapsed, List<Long> cancelled) {}

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;
    private final AuditLog auditLog;

    ExtractTable(JdbcClient jdbc, InitiativeLocks locks, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.locks = locks;
        this.auditLog = auditLog;
    }

    /** The extracts that were not withdrawn, the newest first. */
    List<RegisterExtract> of(UUID initiative) {
        return jdbc.sql(
                        "SELECT " + COLUMNS
                                + "FROM results_extract WHERE initiative = ? AND NOT withdrawn ORDER BY as_of DESC, number DESC")
                .param(initiative)
                .query(ROW)
                .list();
    }

    Optional<RegisterExtract> find(UUID id) {
        return jdbc.sql("SELECT " + COLUMNS + "FROM results_extract WHERE id = ? AND NOT withdrawn")
                .param(id)
                .query(ROW)
                .optional();
    }

    Matches match(RegisterExtract extract, Set<Long> nits) {
        return jdbc.sql("""
                        SELECT ARRAY(SELECT unnest(asked) INTERSECT SELECT unnest(nits)) AS active,
                               ARRAY(SELECT unnest(asked) INTERSECT SELECT unnest(lapsed)) AS lapsed, cancelled
                        FROM results_extract, (SELECT ?::bigint[] AS asked) given WHERE id = ?
                        """)
                .param(nits.toArray(Long[]::new))
                .param(extract.id())
                .query(Rows.of(Matches.class))
                .single();
    }

    /** The caller has locked the initiative. */
    void add(UUID id, CountedExtract extract) {
        ClusterScope scope = extract.scope();
        FirmCounter.Count count = extract.count();
        RegisterExtract added = jdbc.sql("""
                        INSERT INTO results_extract (%1$s, nits, cancelled, lapsed)
                        SELECT ?, ?, (SELECT count(*) + 1 FROM results_extract WHERE initiative = ?), ?, ?, ?, ?, ?, ?, ?, ?, ?,
                               cardinality(nits), ?, NULL, NULL, NULL, false, %2$s,
                               cardinality(lapsed), ?, NULL, ?, nits, cancelled, lapsed
                        FROM (SELECT ?::bigint[] AS nits, ?::bigint[] AS cancelled, ?::bigint[] AS lapsed) counted
                        RETURNING %1$s
                        """.formatted(COLUMNS, BusinessBaseRecords.DIGEST))
                .params(id, scope.initiative(), scope.initiative(), extract.asOf(), extract.source())
                .params(scope.codes(), scope.chambers(), count.chambers())
                .params(count.rows(), count.withoutNit(), count.withoutCode(), count.otherStatus())
                .params(extract.participating(), extract.ciiuRevision())
                .param(extract.activeStatuses())
                .params(count.nits(), count.cancelled())
                .param(count.lapsed())
                .query(ROW)
                .single();
        auditLog.record(BusinessBaseRecords.EXTRACT.entry(ResultAuditEvents.EXTRACT_LOADED, added));
        compareAround(added);
    }

    RegisterExtract withdraw(RegisterExtract extract) {
        locks.lock(extract.initiative());
        RegisterExtract withdrawn = jdbc.sql(
                        "UPDATE results_extract SET withdrawn = true WHERE id = ? RETURNING " + COLUMNS)
                .param(extract.id())
                .query(ROW)
                .single();
        auditLog.record(BusinessBaseRecords.EXTRACT.entry(ResultAuditEvents.EXTRACT_WITHDRAWN, withdrawn));
        compareAround(withdrawn);
        return withdrawn;
    }

    /** Extracts can be loaded in any order, so adding or withdrawing one also changes what the next is compared with. */
    private void compareAround(RegisterExtract changed) {
        NavigableSet<RegisterExtract> series =
                new TreeSet<>(Comparator.comparing(RegisterExtract::asOf).thenComparingInt(RegisterExtract::number));
        of(changed.initiative()).stream()
                .filter(it -> it.scope().selectsSameAs(changed.scope()))
                .forEach(series::add);
        series.tailSet(changed).stream()
                .limit(changed.withdrawn() ? 1 : 2)
                .forEach(it -> compare(it, series.lower(it)));
    }

    private void compare(RegisterExtract extract, @Nullable RegisterExtract previous) {
        if (previous == null && extract.comparedWith() == null) {
            return;
        }
        RegisterExtract compared = jdbc.sql("""
                        UPDATE results_extract it SET (compared_with, compared_revision, new_firms, closed_firms) = (
                          SELECT p.as_of, coalesce(p.ciiu_revision, ?), it.firms - kept.firms, p.firms - kept.firms
                          FROM results_extract p,
                          LATERAL (SELECT count(*) AS firms FROM (SELECT unnest(p.nits) INTERSECT SELECT unnest(it.nits)) common) kept
                          WHERE p.id = ?::uuid)
                        WHERE it.id = ? RETURNING
                        """ + COLUMNS)
                .param(ClusterScope.REVISION)
                .param(previous == null ? null : previous.id())
                .param(extract.id())
                .query(ROW)
                .single();
        auditLog.record(BusinessBaseRecords.EXTRACT.entry(ResultAuditEvents.EXTRACT_COMPARED, compared));
    }
}
