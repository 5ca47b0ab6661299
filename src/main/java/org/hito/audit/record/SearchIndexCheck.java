package org.hito.audit.record;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.EntryCheck;
import org.hito.audit.History.EntryRef;
import org.hito.audit.LogAuditEvents;
import org.hito.audit.RecordCheck;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Verifies the search index of the audit log. The index is stored outside the hash chain, so the database owner could hide
 * an entry by editing it. Hidden entries are first logged and then reindexed.
 */
@Component
public class SearchIndexCheck implements RecordDeclaration {

    private static final String ENTRIES = "entries";

    private static final int AT_A_TIME = 1_000;
    private static final int NAMED = 20;

    /** A safety margin for the ids of transactions that were running during a read. */
    private static final long NEIGHBOURS = 1_000;

    /** A row that was verified and has not been written since is skipped. */
    private static final String WRONG = """
            SELECT e.stream, e.seq, w.seq IS NULL AS missing, true AS told
            FROM audit_word_until u JOIN audit_entry e ON e.stream = u.stream AND e.seq <= u.seq
            LEFT JOIN audit_value v ON v.stream = e.stream AND v.seq = e.seq
            LEFT JOIN audit_word w ON w.stream = e.stream AND w.seq = e.seq
            CROSS JOIN LATERAL (SELECT audit_about(e.event, e.actor, e.stream, v.data) AS about OFFSET 0) told
            WHERE (w.seq IS NULL OR :now - age(w.xmin) >= :compared)
              AND (w.seq IS NULL OR w.at <> e.at OR w.event <> e.event OR w.words <> audit_words(v.data)
                OR NOT (w.about @> told.about AND told.about @> w.about))
            UNION ALL
            SELECT w.stream, w.seq, false, false FROM audit_word w
            WHERE NOT EXISTS (SELECT 1 FROM audit_entry e WHERE e.stream = w.stream AND e.seq = w.seq)
            ORDER BY 1, 2 LIMIT :most
            """;

    private final JdbcClient jdbc;
    private final EntryCheck entries;
    private final RecordCheck records;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final JsonMapper json;
    private volatile long compared;

    SearchIndexCheck(
            JdbcClient jdbc,
            EntryCheck entries,
            RecordCheck records,
            AuditLog auditLog,
            TransactionTemplate transaction,
            JsonMapper json) {
        this.jdbc = jdbc;
        this.entries = entries;
        this.records = records;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.json = json;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("audit-search")
                .events(LogAuditEvents.SEARCH_MENDED)
                .checkedBy(this::others));
    }

    /**
     * @param missing whether the entry has no index row
     * @param told whether the entry exists at all
     */
    private record BadIndexRow(EntryRef place, boolean missing, boolean told) {}

    /** The difference that reports an entry as hidden from the search. */
    public static Difference hidden(EntryRef place) {
        return differs(place, true);
    }

    private static Difference differs(EntryRef place, boolean logged) {
        return new Difference(
                "search",
                Map.of("entry", named(place)),
                "found",
                String.valueOf(logged),
                String.valueOf(!logged),
                place.stream(),
                place.seq(),
                null);
    }

    private static String named(EntryRef place) {
        return place.stream() + "/" + place.seq();
    }

    /** @param written the last transaction that all can see */
    private record Now(long seen, long written) {}

    private List<Difference> others(@Nullable String page) {
        return page == null
                ? badRows().stream().map(it -> differs(it.place, it.told)).toList()
                : List.of();
    }

    private List<BadIndexRow> badRows() {
        Now now = jdbc.sql("SELECT txid_snapshot_xmin(it), txid_snapshot_xmax(it) FROM txid_current_snapshot() AS it")
                .query((row, n) -> new Now(row.getLong(1), row.getLong(2)))
                .single();
        List<BadIndexRow> found = jdbc.sql(WRONG)
                .param("now", now.written)
                .param("compared", compared)
                .param("most", AT_A_TIME)
                .query((row, n) -> new BadIndexRow(
                        new EntryRef(row.getString(1), row.getLong(2)), row.getBoolean(3), row.getBoolean(4)))
                .list();
        if (found.isEmpty()) {
            compared = now.seen - NEIGHBOURS;
            return found;
        }
        // if the entry itself was changed, its earlier index text is the more reliable one
        Set<EntryRef> spoiled = entries.flaws(found.stream()
                        .filter(it -> !it.missing)
                        .map(BadIndexRow::place)
                        .toList())
                .keySet();
        return found.stream()
                .filter(it -> it.missing || !spoiled.contains(it.place))
                .toList();
    }

    /** Repairs the index, after logging which entries were hidden. */
    @Scheduled(initialDelayString = "#{@fullCheckSchedule.first(2)}", fixedDelayString = "1h")
    public void repair() {
        Set<EntryRef> seen = new HashSet<>();
        List<EntryRef> wrong;
        do {
            wrong = Objects.requireNonNull(transaction.execute(status -> renewed()));
        } while (seen.addAll(wrong));
        if (!seen.isEmpty()) {
            // start pages show the result of the last comparison
            records.compare();
        }
    }

    private List<EntryRef> renewed() {
        List<EntryRef> places = badRows().stream().map(BadIndexRow::place).toList();
        if (!places.isEmpty()) {
            logHidden(places);
            jdbc.sql("SELECT audit_word_renew(?, ?)")
                    .params(
                            places.stream().map(EntryRef::stream).toArray(String[]::new),
                            places.stream().map(EntryRef::seq).toArray(Long[]::new))
                    .query(row -> {});
            jdbc.sql("""
                            UPDATE audit_word_until u SET seq = s.seq FROM audit_stream s WHERE s.name = u.stream AND u.seq > s.seq
                            """).update();
        }
        return places;
    }

    /** Logs the entries that were hidden from searches. Call it in the transaction that repairs them. */
    public void logHidden(List<EntryRef> hidden) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.SEARCH_MENDED)
                .with("count", hidden.size())
                .with(
                        ENTRIES,
                        hidden.stream()
                                .limit(NAMED)
                                .map(SearchIndexCheck::named)
                                .toList()));
    }

    /** The resolved alarms about entries that were hidden from the search. */
    public List<AuditLogAlarm> resolvedAlarms() {
        return jdbc
                .sql("""
                        SELECT e.at, v.data FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.stream = ? AND e.event = ? ORDER BY e.seq DESC
                        """)
                .params(AuditStream.SYSTEM.name(), LogAuditEvents.SEARCH_MENDED)
                .query((row, n) -> resolvedAlarms(row.getTimestamp(1).toInstant(), row.getString(2)))
                .list()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<AuditLogAlarm> resolvedAlarms(Instant at, String data) {
        try {
            return StreamSupport.stream(json.readTree(data).path(ENTRIES).spliterator(), false)
                    .map(it -> it.asString("").split("/", 2))
                    .filter(it -> it.length == 2 && it[1].matches("\\d{1,18}"))
                    .map(it -> new AuditLogAlarm(it[0], Long.parseLong(it[1]), Flaw.NOT_FOUND, at, true, at, null))
                    .toList();
        } catch (JacksonException spoiled) {
            return List.of();
        }
    }
}
