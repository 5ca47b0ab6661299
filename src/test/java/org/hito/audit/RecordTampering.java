package org.hito.audit;

import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** Makes small random changes to single rows, as the database's owner could. */
final class RecordTampering {

    /**
     * @param kinds the record kinds stored in the table
     * @param columns the columns that the audit log also records
     * @param where selects the rows that the audit log records
     * @param come whether the audit log records the existence of each row
     */
    record Compared(String table, Set<String> kinds, List<String> columns, String where, boolean come) {

        private static final String VALUES = "values of ";

        static Compared of(String line) {
            String[] parts = line.strip().split(" *\\| *");
            return new Compared(
                    parts[0].replace(VALUES, ""),
                    Set.of(parts[1].split(" ")),
                    List.of(parts[2].split(" ")),
                    parts.length == 3 ? "true" : parts[3],
                    !parts[0].startsWith(VALUES));
        }
    }

    /** Many tries are needed: if nearly all rows have the same value, few changes have any effect. */
    private static final int TRIES = 200;

    private final JdbcTemplate owner;
    private final Random random;

    RecordTampering(JdbcTemplate owner, Random random) {
        this.owner = owner;
        this.random = random;
    }

    /** Makes one random change and returns a description of it. */
    String change(Compared it) {
        for (int i = 0; i < TRIES; i++) {
            String column = it.columns.get(random.nextInt(it.columns.size()));
            String row = row(it, null);
            String change = switch (it.come ? random.nextInt(6) : 2 + random.nextInt(4)) {
                case 0 -> "DELETE FROM %s t WHERE %s".formatted(it.table, row);
                case 1 -> copy(it, row);
                case 2 -> swap(it, column);
                case 3 ->
                    "UPDATE %1$s t SET %2$s = o.%2$s FROM %1$s o WHERE t.%3$s AND o.%4$s AND o.%2$s <> t.%2$s"
                            .formatted(it.table, column, row, row(it, column));
                default ->
                    "UPDATE %s t SET %s = %s WHERE %s"
                            .formatted(
                                    it.table,
                                    column,
                                    OtherValue.of("t." + column, type(it.table, column), random.nextInt(1_000_000)),
                                    row);
            };
            if (OtherValue.tryChange(owner, () -> owner.update(change) > 0)) {
                return change;
            }
        }
        throw new IllegalStateException("Nothing of " + it.table + " can be changed");
    }

    /**
     * Returns an SQL condition that selects one row, the same one on each use.
     *
     * @param column a column in which the row must have a value, or null
     */
    private String row(Compared it, @Nullable String column) {
        List<String> places = owner.queryForList(
                "SELECT ctid::text FROM %s t WHERE %s%s ORDER BY md5(t::text)"
                        .formatted(it.table, it.where, column == null ? "" : " AND t." + column + " IS NOT NULL"),
                String.class);
        return "ctid = '%s'".formatted(places.isEmpty() ? "(0,0)" : places.get(random.nextInt(places.size())));
    }

    private String swap(Compared it, String column) {
        String one = row(it, column);
        String other = row(it, column);
        return "UPDATE %1$s t SET %2$s = o.%2$s FROM %1$s o WHERE (t.%3$s AND o.%4$s OR t.%4$s AND o.%3$s) AND o.%2$s <> t.%2$s"
                .formatted(it.table, column, one, other);
    }

    /** Copies the row with another value in the last column of its primary key. */
    private String copy(Compared it, String row) {
        String key = owner.queryForObject("""
                SELECT a.attname FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[i.indnkeyatts - 1]
                WHERE i.indrelid = ?::regclass AND i.indisprimary
                """, String.class, it.table);
        List<String> columns = owner.queryForList("""
                SELECT attname FROM pg_attribute
                WHERE attrelid = ?::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = '' AND attidentity = ''
                """, String.class, it.table);
        String other = OtherValue.of("t." + key, type(it.table, key), random.nextInt(1_000_000));
        return "INSERT INTO %s (%s) SELECT %s FROM %1$s t WHERE %s"
                .formatted(
                        it.table,
                        String.join(", ", columns),
                        String.join(
                                ", ",
                                columns.stream()
                                        .map(column -> column.equals(key) ? other : "t." + column)
                                        .toList()),
                        row);
    }

    private String type(String table, String column) {
        return String.valueOf(owner.queryForObject(
                "SELECT format_type(atttypid, NULL) FROM pg_attribute WHERE attrelid = ?::regclass AND attname = ?",
                String.class,
                table,
                column));
    }
}
