package org.hito.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.ActingUser;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads entries of the audit log. The caller checks permissions, because it knows their subject. */
@Component
public class History {

    private static final TypeReference<Map<String, @Nullable Object>> ANY = new TypeReference<>() {};
    private static final TypeReference<Map<String, String>> TEXTS = new TypeReference<>() {};

    static final String ENTRIES = """
            SELECT e.stream, e.seq, e.at, e.actor_kind, e.actor, e.event, e.leaf, e.hash, v.data
            FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq)
            """;

    /**
     * Looks up the values per entry. With a plan cached from short streams, PostgreSQL would read all values of a long
     * stream for each entry of the page.
     */
    private static final String SELECT = """
            SELECT e.stream, e.seq, e.at, e.actor_kind, e.actor, e.event, e.leaf, e.hash, v.data FROM audit_entry e
            LEFT JOIN LATERAL (SELECT its.data FROM audit_value its WHERE its.stream = e.stream AND its.seq = e.seq OFFSET 0) v ON true
            WHERE e.stream = :stream""";

    /**
     * For filters by event or person, which may match few entries among many: takes the first matches of each event type
     * from the index, then the first of all those.
     */
    private static final String BY_EVENT = """
            WITH RECURSIVE one (event) AS (
              (SELECT event FROM audit_entry WHERE stream = :stream ORDER BY event LIMIT 1)
              UNION ALL
              SELECT (SELECT e.event FROM audit_entry e WHERE e.stream = :stream AND e.event > one.event
                ORDER BY e.event LIMIT 1) FROM one WHERE one.event IS NOT NULL)
            %1$s AND e.seq = ANY (ARRAY(SELECT first.seq FROM one CROSS JOIN LATERAL (
                SELECT e.seq FROM audit_entry e WHERE e.stream = :stream AND e.event = one.event%2$s) first
              WHERE starts_with(one.event, :event)%3$s))%3$s
            """;

    private final JdbcClient jdbc;
    private final JsonMapper json;

    History(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json.rebuild()
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .build();
    }

    /** A page of entries in the requested order. */
    public PageOf<HistoryEntry> page(HistoryQuery query, @Nullable String after, int limit) {
        return page(query, Long.MAX_VALUE, after, limit);
    }

    /** The same, as if the stream ended with the entry numbered {@code last}. */
    public PageOf<HistoryEntry> page(HistoryQuery query, long last, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 1);
        String wanted = (cursor == null ? "" : query.newestFirst() ? " AND e.seq < :after" : " AND e.seq > :after")
                + (last == Long.MAX_VALUE ? "" : " AND e.seq <= :last")
                + actors(query.actors())
                + (query.without().isEmpty() ? "" : " AND e.event <> ALL (:without)")
                + (query.from() == null ? "" : " AND e.at >= :from")
                + (query.until() == null ? "" : " AND e.at < :until");
        String first = " ORDER BY seq " + (query.newestFirst() ? "DESC" : "ASC") + " LIMIT :limit";
        boolean few = query.event() != null || query.actors() != null;
        var sql = jdbc.sql(few ? BY_EVENT.formatted(SELECT, wanted + first, first) : SELECT + wanted + first)
                .param("stream", query.stream().name())
                .param("last", last)
                .param("without", query.without().toArray(String[]::new))
                .param("limit", limit + 1);
        sql = cursor == null ? sql : sql.param("after", cursor.number(0));
        sql = query.actors() == null
                ? sql
                : sql.param("actor", query.actors().stream().map(UUID::toString).toArray(String[]::new));
        sql = few ? sql.param("event", query.event() == null ? "" : query.event()) : sql;
        sql = query.from() == null ? sql : sql.param("from", Timestamp.from(query.from()));
        sql = query.until() == null ? sql : sql.param("until", Timestamp.from(query.until()));
        return PageOf.cut(sql.query((row, n) -> entry(row)).list(), limit, it -> Cursor.of(it.seq()));
    }

    /** The index returns one person's entries in order, but not those of several people. */
    private static String actors(@Nullable Set<UUID> actingUserIds) {
        if (actingUserIds == null) {
            return "";
        }
        return actingUserIds.size() == 1
                ? " AND e.actor = (CAST(:actor AS uuid[]))[1]"
                : " AND e.actor = ANY (CAST(:actor AS uuid[]))";
    }

    /** One entry of a stream. */
    public Optional<HistoryEntry> entry(AuditStream stream, long seq) {
        return jdbc.sql(SELECT + " AND e.seq = :seq")
                .param("stream", stream.name())
                .param("seq", seq)
                .query((row, n) -> entry(row))
                .optional();
    }

    /** The location of an entry: its stream and number. */
    public record EntryRef(String stream, long seq) {}

    /** Loads entries of any streams by location. Missing ones are omitted. */
    public Map<EntryRef, HistoryEntry> at(Collection<EntryRef> places) {
        return jdbc
                .sql(
                        ENTRIES
                                + " WHERE (e.stream, e.seq) IN (SELECT * FROM unnest(CAST(:streams AS text[]), CAST(:seqs AS bigint[])))")
                .param("streams", places.stream().map(EntryRef::stream).toArray(String[]::new))
                .param("seqs", places.stream().map(EntryRef::seq).toArray(Long[]::new))
                .query((row, n) -> entry(row))
                .list()
                .stream()
                .collect(Collectors.toMap(it -> new EntryRef(it.stream(), it.seq()), it -> it));
    }

    /** The entries of these events and streams whose values mention any of the ids, oldest first. */
    public List<HistoryEntry> mentioning(
            Collection<String> streams, Collection<String> events, Collection<String> ids) {
        return jdbc.sql(
                        ENTRIES
                                + " WHERE e.stream = ANY (:streams) AND e.event = ANY (:events) AND v.data LIKE ANY (:ids) ORDER BY e.seq")
                .param("streams", streams.toArray(String[]::new))
                .param("events", events.toArray(String[]::new))
                .param("ids", ids.stream().map(it -> "%" + it + "%").toArray(String[]::new))
                .query((row, n) -> entry(row))
                .list();
    }

    /** All entries of these events, oldest first. */
    public List<HistoryEntry> of(AuditStream stream, Collection<String> events) {
        return jdbc.sql(SELECT + " AND e.event = ANY (:events) ORDER BY e.seq")
                .param("stream", stream.name())
                .param("events", events.toArray(String[]::new))
                .query((row, n) -> entry(row))
                .list();
    }

    /** The first entry of an event that has this value, unless it has been erased. */
    public Optional<HistoryEntry> find(AuditStream stream, String event, String key, String value) {
        return jdbc.sql(
                        SELECT
                                + " AND e.event = :event AND audit_readable(v.data) ->> CAST(:key AS text) = :value ORDER BY e.seq LIMIT 1")
                .param("stream", stream.name())
                .param("event", event)
                .param("key", key)
                .param("value", value)
                .query((row, n) -> entry(row))
                .optional();
    }

    /**
     * The SHA-256 (hex) of evidence files by document id, as entries of this event recorded it. Documents without one are
     * omitted.
     */
    public Map<String, String> evidence(AuditStream stream, String event, Collection<String> documents) {
        Map<String, String> sealed = new HashMap<>();
        jdbc.sql("SELECT leaf FROM audit_entry WHERE stream = ? AND event = ? AND leaf LIKE ANY (?) ORDER BY seq DESC")
                .params(
                        stream.name(),
                        event,
                        documents.stream().map(it -> "%\"" + it + "\":%").toArray(String[]::new))
                .query(String.class)
                .list()
                .forEach(leaf ->
                        sealed.putAll(json.convertValue(json.readTree(leaf).path("evidence"), TEXTS)));
        return sealed;
    }

    /**
     * The entries of a stream that mention one of these records, in the requested order. Erased entries never match.
     *
     * @param things record ids, each with the key under which entries store it
     * @param without events to leave out
     */
    public PageOf<HistoryEntry> about(
            AuditStream stream,
            Map<String, String> things,
            Set<String> without,
            boolean newestFirst,
            @Nullable String after,
            int limit) {
        List<String> ids = List.copyOf(things.keySet());
        Cursor cursor = Cursor.parse(after, 1);
        return PageOf.cut(
                jdbc.sql(SELECT
                                + (newestFirst ? " AND e.seq < :after" : " AND e.seq > :after")
                                + " AND e.event <> ALL (:without)"
                                + " AND EXISTS (SELECT 1 FROM (SELECT audit_readable(v.data) AS d OFFSET 0) told"
                                + " JOIN unnest(CAST(:keys AS text[]), CAST(:ids AS text[])) AS asked (key, id)"
                                + " ON told.d ->> asked.key = asked.id) ORDER BY e.seq "
                                + (newestFirst ? "DESC" : "ASC")
                                + " LIMIT :limit")
                        .param("stream", stream.name())
                        .param("after", cursor == null ? (newestFirst ? Long.MAX_VALUE : 0) : cursor.number(0))
                        .param("without", without.toArray(String[]::new))
                        .param("keys", ids.stream().map(things::get).toArray(String[]::new))
                        .param("ids", ids.toArray(String[]::new))
                        .param("limit", limit + 1)
                        .query((row, n) -> entry(row))
                        .list(),
                limit,
                it -> Cursor.of(it.seq()));
    }

    /**
     * The newest entries of all streams, for users who may see them all. Omits sign-ins, auditors' reads, exports and
     * verifications, and the per-value entries of an erasure, which would crowd out the rest.
     */
    public List<HistoryEntry> newest(int limit) {
        // with the limit in the text, PostgreSQL can cache the plan
        String newest = """
                JOIN (SELECT stream, seq FROM audit_entry
                  WHERE event <> ALL ('{audit.read,audit.exported,audit.verified,audit.value-erased,identity.signed-in,identity.signed-out}')
                  ORDER BY at DESC, stream, seq DESC LIMIT %d) newest USING (stream, seq)
                ORDER BY e.at DESC, e.stream, e.seq DESC
                """.formatted(limit);
        return jdbc.sql(ENTRIES + newest).query((row, n) -> entry(row)).list();
    }

    /** All users who have written entries. Each is found with one index lookup. */
    public Set<UUID> actors() {
        return jdbc.sql("""
                        WITH RECURSIVE one (actor) AS (
                          (SELECT actor FROM audit_entry WHERE actor IS NOT NULL ORDER BY actor LIMIT 1)
                          UNION ALL
                          SELECT (SELECT e.actor FROM audit_entry e WHERE e.actor > one.actor ORDER BY e.actor LIMIT 1)
                          FROM one WHERE actor IS NOT NULL)
                        SELECT actor FROM one WHERE actor IS NOT NULL
                        """).query(UUID.class).set();
    }

    /** The users who have written entries in any of the streams. Each is found with one index lookup. */
    public Set<UUID> actors(Collection<AuditStream> streams) {
        return jdbc.sql("""
                        WITH RECURSIVE one (stream, actor) AS (
                          SELECT wanted, (SELECT e.actor FROM audit_entry e WHERE e.stream = wanted AND e.actor IS NOT NULL
                            ORDER BY e.actor LIMIT 1) FROM unnest(?) AS wanted
                          UNION ALL
                          SELECT stream, (SELECT e.actor FROM audit_entry e WHERE e.stream = one.stream AND e.actor > one.actor
                            ORDER BY e.actor LIMIT 1) FROM one WHERE actor IS NOT NULL)
                        SELECT DISTINCT actor FROM one WHERE actor IS NOT NULL
                        """)
                .param(streams.stream().map(AuditStream::name).toArray(String[]::new))
                .query(UUID.class)
                .set();
    }

    /** The entries that record edits of one record, the newest first. */
    public List<HistoryEntry> of(ChangeLog log, int limit) {
        return RequestCache.read(new Changes(log, limit), () -> readChanges(log, limit));
    }

    private record Changes(ChangeLog log, int limit) {}

    private List<HistoryEntry> readChanges(ChangeLog log, int limit) {
        return jdbc.sql(SELECT
                        + " AND e.event = ANY (:events) AND v.data LIKE ALL (:values) ORDER BY e.seq DESC LIMIT :limit")
                .param("stream", log.stream().name())
                .param("events", log.events().toArray(String[]::new))
                .param("values", log.values().stream().map(it -> "%" + it + "%").toArray(String[]::new))
                .param("limit", limit)
                .query((row, n) -> entry(row))
                .list();
    }

    /** Number of the last entry of an event, or 0 where there is none. */
    public long last(AuditStream stream, String event) {
        return jdbc.sql("SELECT coalesce(max(seq), 0) FROM audit_entry WHERE stream = ? AND event = ?")
                .params(stream.name(), event)
                .query(Long.class)
                .single();
    }

    /** The same for several streams, by name. A stream without such an entry is omitted. */
    public Map<String, Long> last(Collection<AuditStream> streams, String event) {
        Map<String, Long> last = new HashMap<>();
        jdbc.sql("SELECT stream, max(seq) FROM audit_entry WHERE stream = ANY (?) AND event = ? GROUP BY stream")
                .params(streams.stream().map(AuditStream::name).toArray(String[]::new), event)
                .query(row -> {
                    last.put(row.getString(1), row.getLong(2));
                });
        return last;
    }

    /**
     * The event categories in the stream (the part before the dot), sorted alphabetically. Each event type is found with one
     * index lookup.
     */
    public List<String> kinds(AuditStream stream) {
        return jdbc.sql("""
                        WITH RECURSIVE one (event) AS (
                          (SELECT event FROM audit_entry WHERE stream = :stream ORDER BY event LIMIT 1)
                          UNION ALL
                          SELECT (SELECT e.event FROM audit_entry e WHERE e.stream = :stream AND e.event > one.event
                            ORDER BY e.event LIMIT 1) FROM one WHERE one.event IS NOT NULL)
                        SELECT DISTINCT split_part(event, '.', 1) AS kind FROM one WHERE event IS NOT NULL ORDER BY kind
                        """).param("stream", stream.name()).query(String.class).list();
    }

    /**
     * A stream and its length.
     *
     * @param hash the hash of its last entry, hex
     */
    public record Head(
            String stream,
            long entries,
            String hash,
            @Nullable Instant lastAt) {}

    /** All streams by name. */
    public PageOf<Head> streams(@Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 1);
        List<Head> heads = jdbc.sql("""
                        SELECT s.name, s.seq, s.hash, e.at FROM audit_stream s
                        LEFT JOIN audit_entry e ON e.stream = s.name AND e.seq = s.seq
                        WHERE s.name > :after ORDER BY s.name LIMIT :limit
                        """)
                .param("after", cursor == null ? "" : cursor.part(0))
                .param("limit", limit + 1)
                .query((row, n) -> new Head(
                        row.getString(1),
                        row.getLong(2),
                        HexFormat.of().formatHex(row.getBytes(3)),
                        row.getTimestamp(4) == null ? null : row.getTimestamp(4).toInstant()))
                .list();
        return PageOf.cut(heads, limit, it -> Cursor.of(it.stream()));
    }

    HistoryEntry entry(ResultSet row) throws SQLException {
        var leaf = json.readTree(row.getString("leaf"));
        String data = row.getString("data");
        return new HistoryEntry(
                row.getString("stream"),
                row.getLong("seq"),
                row.getTimestamp("at").toInstant(),
                ActingUser.Kind.valueOf(row.getString("actor_kind")),
                row.getObject("actor", UUID.class),
                row.getString("event"),
                leaf.path("reference").isNull() ? null : leaf.path("reference").asString(),
                json.convertValue(leaf.path("evidence"), TEXTS),
                data == null ? null : json.readValue(data, ANY),
                HexFormat.of().formatHex(row.getBytes("hash")));
    }
}
