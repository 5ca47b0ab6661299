package org.hito.bench.data;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads all tables, with their columns and unique indexes, from the PostgreSQL catalogue. The generator of large
 * benchmark data therefore copies new tables automatically.
 */
final class Catalogue {

    private static final String COLUMNS = """
            SELECT format('%I.%I', n.nspname, t.relname), a.attname, format_type(a.atttypid, NULL), a.attnum
            FROM pg_class t JOIN pg_namespace n ON n.oid = t.relnamespace JOIN pg_attribute a ON a.attrelid = t.oid
            WHERE t.relkind = 'r' AND n.nspname IN ('public', 'hito_was')
              AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
            ORDER BY n.nspname DESC, t.relname, a.attnum
            """;

    private static final String INDEXES = """
            SELECT format('%I.%I', n.nspname, t.relname), i.indkey::text, i.indisprimary
            FROM pg_index i JOIN pg_class t ON t.oid = i.indrelid JOIN pg_namespace n ON n.oid = t.relnamespace
            WHERE i.indisunique AND i.indexprs IS NULL AND n.nspname IN ('public', 'hito_was')
            """;

    private Catalogue() {}

    static List<Table> read(Connection database) throws SQLException {
        Map<String, Table> tables = new LinkedHashMap<>();
        Map<String, List<Integer>> numbers = new LinkedHashMap<>();
        try (Statement statement = database.createStatement()) {
            try (ResultSet row = statement.executeQuery(COLUMNS)) {
                while (row.next()) {
                    String name = row.getString(1);
                    tables.computeIfAbsent(
                                    name, it -> new Table(it, new ArrayList<>(), new ArrayList<>(), new ArrayList<>()))
                            .columns()
                            .add(new Table.Column(row.getString(2), row.getString(3)));
                    numbers.computeIfAbsent(name, it -> new ArrayList<>()).add(row.getInt(4));
                }
            }
            try (ResultSet row = statement.executeQuery(INDEXES)) {
                while (row.next()) {
                    Table table = tables.get(row.getString(1));
                    List<Integer> all = numbers.get(row.getString(1));
                    List<Integer> places = Arrays.stream(row.getString(2).split(" "))
                            .map(it -> all.indexOf(Integer.valueOf(it)))
                            .toList();
                    table.unique().add(places);
                    if (row.getBoolean(3)) {
                        table.key().addAll(places);
                    }
                }
            }
        }
        return List.copyOf(tables.values());
    }
}
