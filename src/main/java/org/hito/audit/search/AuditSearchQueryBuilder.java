package org.hito.audit.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Builds and runs a query for the newest rows of {@code audit_word w} that meet some conditions. No index covers both text
 * and time, so common terms are found by scanning back in time and rare ones through the text index.
 */
public final class AuditSearchQueryBuilder {

    /** The number of newest entries scanned first. Their matches often fill a page. */
    private static final int NEWEST = 2000;

    /** A term with more matches than this is not collected and sorted. */
    private static final int RARE = 5000;

    /**
     * The most ids for which the index is used. Each row that it finds is compared with every id again, and a term that
     * matches more records is seldom rare.
     */
    public static final int FEW_IDS = 200;

    private static final String ORDER = " ORDER BY w.at DESC, w.stream, w.seq DESC";
    private static final String FIRST = ORDER + " LIMIT ";

    private static final String AMONG_NEWEST = "SELECT w.stream, w.seq FROM (SELECT * FROM audit_word w WHERE true%s"
            + FIRST + NEWEST + ") w WHERE true%s" + FIRST + "%d";

    /** Also returns the number of rows collected, which is complete unless it equals the limit. */
    private static final String AMONG_RARE = """
            WITH found AS MATERIALIZED (SELECT w.stream, w.seq, w.at FROM audit_word w WHERE true%s%s)
            SELECT w.stream, w.seq, count(*) OVER () AS found FROM (SELECT * FROM found LIMIT %d) w
            """ + FIRST + "%d";

    private static final String AMONG_ALL = "SELECT w.stream, w.seq FROM audit_word w WHERE true%s%s" + FIRST + "%d";

    /** Collects the ids once, for a scan of many entries. */
    private static final String COLLECTED =
            " AND jsonb_exists_any((SELECT jsonb_object_agg(id, 0) FROM (%s) it), w.about)";

    /** The array starts with the category, the event and the acting user, followed by the record ids. */
    private static final String LOOKED_UP =
            "EXISTS (SELECT 1 FROM (%s) it WHERE it.id = ANY (CAST(w.about[4:] AS uuid[])) OFFSET 0)";

    /** Finds each event type with one index lookup, and takes the newest entries of those in the categories. */
    private static final String AMONG_KINDS =
            """
            WITH RECURSIVE told (event) AS (SELECT min(event) FROM audit_word
              UNION ALL SELECT (SELECT min(event) FROM audit_word WHERE event > told.event) FROM told WHERE told.event IS NOT NULL)
            SELECT w.stream, w.seq FROM told CROSS JOIN LATERAL (SELECT w.stream, w.seq, w.at FROM audit_word w WHERE w.event = told.event%1$s
            """ + FIRST + "%3$d) w WHERE audit_about(told.event, NULL, '', '') && %2$s" + FIRST + "%3$d";

    /** The location of an entry. */
    public record Found(String stream, long seq) {}

    private static final RowMapper<Found> FOUND = (row, n) -> new Found(row.getString(1), row.getLong(2));

    private final Map<String, Object> values = new HashMap<>();
    private final StringBuilder bounds = new StringBuilder();
    private final StringBuilder rowByRow = new StringBuilder();
    private final StringBuilder byIndex = new StringBuilder();
    private boolean indexed;
    private @Nullable String many;
    private Collection<String> kinds = List.of();

    /** Binds a parameter and returns its placeholder. */
    public String value(Object value) {
        String name = "v" + values.size();
        values.put(name, value);
        return ":" + name;
    }

    /** Binds a text array and hides it from the planner, which would scan the whole table for values that it considers common. */
    public String texts(Collection<?> texts) {
        return "CAST((SELECT " + value(texts.stream().map(Object::toString).toArray(String[]::new)) + ") AS text[])";
    }

    /** Adds a condition that limits the range to search, such as a period. */
    public void within(String condition) {
        bounds.append(" AND (").append(condition).append(')');
    }

    /** Restricts the search to these events or event categories; empty for all. */
    public void ofKinds(Collection<String> kinds) {
        this.kinds = kinds;
    }

    /**
     * Requires an entry to have one of these events, or to be by or about one of these ids.
     *
     * @param otherwise alternative conditions, each of which can use an index
     */
    public void about(Collection<?> ids, List<String> otherwise) {
        String wanted = texts(ids);
        // a JSON object finds a key by binary search, whereas two arrays are compared pairwise
        String quickly = "jsonb_exists_any((SELECT jsonb_object(%1$s, %1$s)), w.about)".formatted(wanted);
        boolean few = ids.size() <= FEW_IDS;
        rowByRow.append(anyOf(quickly, otherwise));
        byIndex.append(anyOf(few ? "w.about && " + wanted : quickly, otherwise));
        indexed |= few;
    }

    /**
     * Requires an entry to be about one of a set of records that is too large to list.
     *
     * @param query selects their ids, in an indexed column {@code id}
     */
    public void aboutOneOf(String query) {
        many = query;
    }

    private static String anyOf(String first, List<String> others) {
        List<String> all = new ArrayList<>(others);
        all.add(0, first);
        return " AND (" + String.join(" OR ", all) + ")";
    }

    public List<Found> newest(JdbcClient jdbc, int rows) {
        if (kinds.isEmpty()) {
            return meetingAll(jdbc, rows);
        }
        if (many == null && rowByRow.isEmpty()) {
            return read(jdbc, AMONG_KINDS.formatted(bounds, texts(kinds), rows));
        }
        about(kinds, List.of());
        return meetingAll(jdbc, rows);
    }

    private List<Found> meetingAll(JdbcClient jdbc, int rows) {
        if (indexed) {
            String lookedUp = many == null ? "true" : LOOKED_UP.formatted(many);
            List<Found> newest = read(jdbc, AMONG_NEWEST.formatted(bounds, rowByRow + " AND " + lookedUp, rows));
            if (newest.size() == rows) {
                return newest;
            }
            List<Counted> rare = jdbc.sql(AMONG_RARE.formatted(bounds, byIndex + " AND " + lookedUp, RARE, rows))
                    .params(values)
                    .query((row, n) -> new Counted(new Found(row.getString(1), row.getLong(2)), row.getInt("found")))
                    .list();
            if (rare.isEmpty() || rare.get(0).of() < RARE) {
                return rare.stream().map(Counted::found).toList();
            }
        }
        return read(
                jdbc, AMONG_ALL.formatted(bounds, rowByRow + (many == null ? "" : COLLECTED.formatted(many)), rows));
    }

    private record Counted(Found found, int of) {}

    private List<Found> read(JdbcClient jdbc, String sql) {
        return jdbc.sql(sql).params(values).query(FOUND).list();
    }
}
