package org.hito.bench.data;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Drops and recreates the indexes that enforce no constraint, which is faster than maintaining them during a bulk load. */
final class Indexes {

    private static final String PLAIN = """
            SELECT format('DROP INDEX %I.%I', n.nspname, c.relname), pg_get_indexdef(c.oid)
            FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid JOIN pg_namespace n ON n.oid = c.relnamespace
            WHERE n.nspname IN ('public', 'hito_was') AND NOT i.indisunique
            """;

    private Indexes() {}

    /** Drops the indexes and returns the statements that recreate them. */
    static List<String> drop(Connection database) throws SQLException {
        List<String> drop = new ArrayList<>();
        List<String> create = new ArrayList<>();
        try (Statement statement = database.createStatement()) {
            try (ResultSet index = statement.executeQuery(PLAIN)) {
                while (index.next()) {
                    drop.add(index.getString(1));
                    create.add(index.getString(2));
                }
            }
            for (String index : drop) {
                statement.execute(index);
            }
        }
        return create;
    }
}
