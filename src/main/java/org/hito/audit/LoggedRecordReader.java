package org.hito.audit;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.Comparison.Row;
import org.hito.platform.Ids;
import org.hito.platform.database.IdConditions;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the values that the audit log recorded for one kind of record, so that the tamper check can compare them with
 * the database table.
 */
final class LoggedRecordReader {

    private static final int ROWS_AT_A_TIME = 1_000;

    private static final String ABOUT = """
            AND (e.stream, e.seq) IN (
              SELECT w.stream, w.seq FROM (SELECT * FROM audit_word WHERE stream || '' = ANY (?) AND about && ?::text[] AND about && ?::text[]
                OFFSET 0) w
              UNION ALL SELECT n.stream, n.seq FROM unnest(?::text[]) AS told (event), unnest(?::text[]) AS asked (stream)
                LEFT JOIN audit_word_until u ON u.stream = asked.stream AND u.seq > %d
                CROSS JOIN LATERAL (SELECT stream, seq FROM audit_entry
                  WHERE stream = asked.stream AND event = told.event AND seq > coalesce(u.seq, 0) OFFSET 0) n)
            """;

    private static final TypeReference<Map<String, @Nullable Object>> ANY = new TypeReference<>() {};

    private final JdbcTemplate jdbc;
    private final JsonMapper json;

    LoggedRecordReader(JdbcTemplate jdbc, JsonMapper json) {
        this.jdbc = new JdbcTemplate(Objects.requireNonNull(jdbc.getDataSource()));
        this.jdbc.setFetchSize(ROWS_AT_A_TIME);
        this.json = json.rebuild()
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .build();
    }

    /**
     * Entries whose values were erased are skipped, so the table's values have no proof.
     *
     * @param streams the streams to read, or null for all
     */
    RecordPairs of(Comparison kind, @Nullable Collection<String> streams) {
        return of(List.of(kind), streams).get(0);
    }

    /** Reads several kinds at once, and returns them in the same order. */
    List<RecordPairs> of(List<Comparison> kinds, @Nullable Collection<String> streams) {
        if (streams == null) {
            return read(kinds, "", (Object) events(kinds));
        }
        IdConditions.Operand operand = IdConditions.anyOf(streams.toArray(String[]::new));
        return read(kinds, "AND e.stream = " + operand.sql(), events(kinds), operand.value());
    }

    /**
     * The same for a page that shows a few records of a very long stream. Of a long stream it reads only the entries that
     * the search index finds for these ids, and those not yet indexed.
     *
     * @param whole a stream with up to this many entries is read completely, without the index
     */
    List<RecordPairs> about(List<Comparison> kinds, Collection<String> streams, Set<String> ids, int whole) {
        String[] all = streams.toArray(String[]::new);
        String[] events = events(kinds);
        boolean anyLong = Boolean.TRUE.equals(jdbc.queryForObject(
                "SELECT EXISTS (SELECT 1 FROM audit_word_until WHERE stream = ANY (?) AND seq > ?)",
                Boolean.class,
                all,
                whole));
        return anyLong
                ? read(kinds, ABOUT.formatted(whole), events, all, ids.toArray(String[]::new), events, events, all)
                : of(kinds, streams);
    }

    /**
     * The ids by which to find the entries of a page's records: those in its URL, which the entries of a deleted record
     * contain, and one for each record that these do not identify. Empty if a record is identified only by text, or if the
     * page shows a whole stream.
     */
    static Optional<Set<String>> idsOn(String page, Map<Comparison, List<Row>> rows) {
        Set<String> all = new HashSet<>(ids(Arrays.stream(page.split("/"))));
        for (Map.Entry<Comparison, List<Row>> ofKind : rows.entrySet()) {
            for (Row row : ofKind.getValue()) {
                List<String> own = ids(ofKind.getKey().ids().stream()
                        .map(it -> String.valueOf(row.ids().get(it))));
                if (own.isEmpty()
                        || ids(Arrays.stream(row.stream().name().split(":"))).stream()
                                .anyMatch(page::contains)) {
                    return Optional.empty();
                }
                if (Collections.disjoint(all, own)) {
                    all.add(own.get(0));
                }
            }
        }
        return Optional.of(all);
    }

    private static List<String> ids(Stream<String> texts) {
        return texts.flatMap(it -> Ids.find(it).stream()).map(UUID::toString).toList();
    }

    /** @param values the events, followed by the condition's parameters */
    private List<RecordPairs> read(List<Comparison> kinds, String condition, Object... values) {
        List<RecordPairs> all = kinds.stream().map(RecordPairs::new).toList();
        Object withFiles = events(kinds.stream()
                .filter(it -> it.fields().contains(Comparison.EVIDENCE))
                .toList());
        jdbc.query(
                """
                SELECT e.stream, e.seq, e.event, e.actor, CASE WHEN e.event = ANY (?) THEN e.leaf END AS leaf, v.data
                FROM audit_entry e JOIN audit_value v USING (stream, seq)
                WHERE e.event = ANY (?) %s ORDER BY e.stream, e.seq
                """.formatted(condition),
                row -> {
                    String event = row.getString("event");
                    Map<String, @Nullable Object> data = data(row.getString("data"), row.getString("leaf"));
                    String author = row.getString("actor");
                    for (RecordPairs pairs : all) {
                        if (pairs.coversEvent(event)) {
                            pairs.addEntry(row.getString("stream"), row.getLong("seq"), event, author, data);
                        }
                    }
                },
                Stream.concat(Stream.of(withFiles), Stream.of(values)).toArray());
        return all;
    }

    /** The entries of one stream that the search index finds for these ids, and those not yet indexed. */
    List<RecordPairs> mentioning(List<Comparison> kinds, AuditStream stream, Set<String> ids) {
        String[] streams = {stream.name()};
        String[] events = events(kinds);
        return read(kinds, ABOUT.formatted(0), events, streams, ids.toArray(String[]::new), events, events, streams);
    }

    /** The kinds that have more entries in the stream than the limit. It stops counting there. */
    List<Comparison> longerThan(int limit, List<Comparison> kinds, AuditStream stream) {
        Map<String, Integer> counts = new HashMap<>();
        jdbc.query(
                """
                SELECT asked.event, (SELECT count(*) FROM (
                  SELECT 1 FROM audit_entry e WHERE e.stream = ? AND e.event = asked.event LIMIT ?) counted)
                FROM unnest(?::text[]) AS asked (event)
                """,
                row -> {
                    counts.put(row.getString(1), row.getInt(2));
                },
                stream.name(),
                limit + 1,
                events(kinds));
        return kinds.stream()
                .filter(kind -> kind.events().stream()
                                .mapToInt(it -> counts.getOrDefault(it, 0))
                                .sum()
                        > limit)
                .toList();
    }

    /** Names of all streams. */
    List<String> streamNames() {
        return jdbc.queryForList("SELECT name FROM audit_stream", String.class);
    }

    private static String[] events(List<Comparison> kinds) {
        return kinds.stream().flatMap(it -> it.events().stream()).distinct().toArray(String[]::new);
    }

    private Map<String, @Nullable Object> data(String data, @Nullable String leaf) {
        try {
            Map<String, @Nullable Object> values = json.readValue(data, ANY);
            if (leaf != null) {
                values.put(
                        Comparison.EVIDENCE,
                        json.convertValue(json.readTree(leaf).path(Comparison.EVIDENCE), ANY));
            }
            return values;
        } catch (JacksonException spoiled) {
            return Map.of();
        }
    }
}
