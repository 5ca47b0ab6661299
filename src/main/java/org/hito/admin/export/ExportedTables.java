package org.hito.admin.export;

import java.util.List;
import java.util.stream.Collectors;
import org.hito.platform.sql.DirectTableAccess;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lists the tables and columns of the data export: every table whose history is stored, and people with their contacts. It
 * omits secrets, drafts, mails, and votes whose order would reveal the voter. It also omits binary columns, which are
 * hashes, keys, or files that are exported separately.
 */
@Component
@DirectTableAccess("The data export copies every table.")
class ExportedTables {

    private static final String FOUND = """
            SELECT c.relname AS name, json_agg(json_build_object('name', a.attname, 'type', format_type(a.atttypid, NULL),
              'refers', (SELECT f.relname FROM pg_constraint k JOIN pg_class f ON f.oid = k.confrelid
                WHERE k.conrelid = c.oid AND k.contype = 'f' AND k.conkey = ARRAY[a.attnum] LIMIT 1)) ORDER BY a.attnum) AS columns
            FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
            WHERE c.relnamespace = current_schema()::regnamespace AND c.relkind = 'r' AND c.relname !~ '^act_'
              AND (c.relname IN ('person', 'actor_contact', 'actor_contact_value', 'inbox_saved_filter')
                OR EXISTS (SELECT 1 FROM pg_class p WHERE p.relname = c.relname AND p.relnamespace = 'hito_past'::regnamespace))
              AND c.relname <> 'audit_entry'
              AND a.atttypid <> 'bytea'::regtype AND a.attname !~ '(password|secret|token|row_since)'
            GROUP BY c.relname ORDER BY c.relname
            """;

    /** @param refers the table that this id column refers to, or null */
    record Column(String name, String type, @Nullable String refers) {}

    record Kind(String name, List<Column> columns) {

        String select() {
            return "SELECT "
                    + columns.stream().map(it -> '"' + it.name() + '"').collect(Collectors.joining(", "))
                    + " FROM \"" + name + '"';
        }
    }

    private final JdbcClient jdbc;

    ExportedTables(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Kind> kinds() {
        return jdbc.sql(FOUND).query(Rows.of(Kind.class)).list();
    }
}
