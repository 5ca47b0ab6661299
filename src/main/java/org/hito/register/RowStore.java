package org.hito.register;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.hito.platform.lock.InitiativeLocks;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the database row of any {@link Register} (a declared record type) as JSON, by column name.
 * PostgreSQL converts the values to the types of the columns.
 */
@Component
class RowStore {

    private final Map<String, ObjectNode> emptyValues = new ConcurrentHashMap<>();
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final InitiativeLocks locks;

    RowStore(JdbcClient jdbc, JsonMapper json, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.json = json.rebuild()
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .build();
        this.locks = locks;
    }

    /** @param described SQL on the row {@code it} for its initiative, title, page and list */
    Optional<StoredRow> find(String table, String described, UUID id) {
        return jdbc.sql("SELECT %s, to_jsonb(it)::text FROM %s it WHERE it.id = ?".formatted(described, table))
                .param(id)
                .query((row, n) -> new StoredRow(
                        id,
                        row.getObject(1, UUID.class),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        (ObjectNode) json.readTree(row.getString(5))))
                .optional();
    }

    /** Locks the row's initiative, or the row itself if it belongs to the whole community. */
    void lock(String table, UUID id, @Nullable UUID initiative) {
        if (initiative != null) {
            locks.lock(initiative);
            return;
        }
        jdbc.sql("SELECT id FROM %s WHERE id = ? FOR UPDATE".formatted(table))
                .param(id)
                .query(UUID.class)
                .optional();
    }

    /** @param selected the select list for the stored row {@code it} */
    <T> T insert(String table, ObjectNode columns, String selected, RowMapper<T> mapper) {
        String sql = """
                WITH saved AS (INSERT INTO %1$s (%2$s) SELECT %2$s FROM jsonb_populate_record(NULL::%1$s, ?::jsonb) RETURNING *)
                SELECT %3$s FROM saved it
                """.formatted(table, list("", columns), selected);
        return jdbc.sql(sql).param(withoutNulls(table, columns)).query(mapper).single();
    }

    /** Like {@link #insert}, for some columns of a stored row. */
    <T> T replace(String table, UUID id, ObjectNode columns, String selected, RowMapper<T> mapper) {
        String sql = """
                WITH saved AS (
                  UPDATE %1$s it SET (%2$s) = ROW (%3$s) FROM jsonb_populate_record(NULL::%1$s, ?::jsonb) sent
                  WHERE it.id = ? RETURNING it.*)
                SELECT %4$s FROM saved it
                """.formatted(table, list("", columns), list("sent.", columns), selected);
        return jdbc.sql(sql)
                .params(withoutNulls(table, columns), id)
                .query(mapper)
                .single();
    }

    /** Returns false if the row already has these values. */
    boolean update(String table, UUID id, ObjectNode columns) {
        String sql = """
                UPDATE %1$s it SET (%2$s) = ROW (%3$s) FROM jsonb_populate_record(NULL::%1$s, ?::jsonb) sent
                WHERE it.id = ? AND ROW (%4$s) IS DISTINCT FROM ROW (%3$s)
                """.formatted(table, list("", columns), list("sent.", columns), list("it.", columns));
        return jdbc.sql(sql).params(withoutNulls(table, columns), id).update() > 0;
    }

    private static String list(String alias, ObjectNode columns) {
        return columns.propertyNames().stream().map(it -> alias + it).collect(Collectors.joining(", "));
    }

    /** A field that was left empty becomes an empty text, an empty list or false, if its column allows no null. */
    private String withoutNulls(String table, ObjectNode columns) {
        ObjectNode empty = emptyValues.computeIfAbsent(table, this::emptyValues);
        return empty.deepCopy().setAll(columns.deepCopy().removeNulls()).toString();
    }

    private ObjectNode emptyValues(String table) {
        return (ObjectNode)
                json.readTree(jdbc.sql("""
                        SELECT coalesce(jsonb_object_agg(a.attname,
                          CASE t.typcategory WHEN 'A' THEN '[]' WHEN 'B' THEN 'false' ELSE '""' END::jsonb), '{}')::text
                        FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
                        WHERE a.attrelid = CAST(? AS regclass) AND a.attnum > 0 AND a.attnotnull AND t.typcategory IN ('A', 'B', 'S')
                        """).param(table).query(String.class).single());
    }
}
