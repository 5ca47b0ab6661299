package org.hito.bench.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.audit.AuditLogLinks;
import org.hito.audit.commit.CheckpointKey;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;
import org.postgresql.copy.PGCopyInputStream;

/**
 * Multiplies the demonstration data in a database: initiatives, projects and organisations with all dependent rows,
 * including the engine's tables and the audit log. Each copy has its own ids, names and references. People, bodies, models
 * and settings are not copied.
 */
public final class LargeData {

    private static final List<String> NAMED = List.of("initiative", "project", "organisation");
    private static final List<String> NAMES = List.of("name", "name_key");

    /** Above this many copies, it is faster to drop and rebuild the indexes. */
    private static final int MANY = 20;

    /** Shorter texts have no digest. */
    private static final int SEALED = 40;

    private static final int CHUNK = 1 << 20;

    private final Connection database;
    private final CopyManager copy;
    private final int copies;

    private LargeData(Connection superuser, int times) throws SQLException {
        this.database = superuser;
        this.copy = superuser.unwrap(PGConnection.class).getCopyAPI();
        this.copies = times - 1;
    }

    /**
     * @param superuser a connection that may insert rows without triggers and foreign key checks
     * @param times the resulting size as a multiple; 1 changes nothing
     * @param data the folder whose key signs the audit entries of the copies
     */
    public static void grow(Connection superuser, int times, Path data) throws SQLException, IOException {
        superuser.setAutoCommit(false);
        new LargeData(superuser, times).grow(data);
        superuser.commit();
        superuser.setAutoCommit(true);
        try (Statement statement = superuser.createStatement()) {
            statement.execute("VACUUM ANALYZE");
        }
    }

    private void grow(Path data) throws SQLException, IOException {
        List<Line> all = new ArrayList<>();
        for (Table table : Catalogue.read(database)) {
            if (!table.isOneOf(CopiedAuditLog.TABLES)) {
                all.addAll(read(table));
            }
        }
        DependentRows dependentRows = DependentRows.ofAll(all);
        List<Line> lines = dependentRows.lines();
        Words words = new Words(dependentRows.ids());
        Distinct distinct = new Distinct(lines);
        words.add(names(lines));
        words.add(distinct.words());
        addDigests(lines, words);

        Map<Table, List<Text>> tables = new LinkedHashMap<>();
        lines.forEach(it -> tables.computeIfAbsent(it.table(), table -> new ArrayList<>())
                .add(text(it, words, distinct.of(it, words))));
        try (Statement statement = database.createStatement()) {
            statement.execute("SET LOCAL session_replication_role = replica");
            // a running application may be indexing entries, and it locks this table first
            statement.execute("LOCK TABLE audit_word_until");
            List<String> indexes = copies > MANY ? Indexes.drop(database) : List.of();
            for (Map.Entry<Table, List<Text>> table : tables.entrySet()) {
                write(table.getKey(), table.getValue());
            }

            CheckpointKey key = CheckpointKey.readOrCreate(CheckpointKey.file(data));
            new CopiedAuditLog(database, words, distinct, copies, key).write();
            statement.execute("UPDATE council_minutes_series s SET last = greatest(last, "
                    + "(SELECT max(number) FROM council_minutes m WHERE m.body = s.body))");
            statement.execute("SELECT setval(quote_ident(sequencename), last_value * " + (copies + 1)
                    + ") FROM pg_sequences WHERE schemaname = 'public' AND last_value IS NOT NULL");
            for (String index : indexes) {
                statement.execute(index);
            }
        }
    }

    private List<Line> read(Table table) throws SQLException, IOException {
        try (InputStream rows = new PGCopyInputStream(
                database.unwrap(PGConnection.class),
                "COPY (SELECT %s FROM %s) TO STDOUT".formatted(table.columnNames(), table.name()))) {
            return new String(rows.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(it -> Line.of(table, it))
                    .toList();
        }
    }

    private static Map<String, Part> names(List<Line> lines) {
        Map<String, Part> names = new HashMap<>();
        for (Line line : lines) {
            for (String column : NAMES) {
                int place = line.table().column(column);
                if (line.table().isOneOf(NAMED) && place >= 0) {
                    names.put(line.cells()[place], new Part.Name(line.cells()[place]));
                }
            }
        }
        return names;
    }

    /** Adds the digests of whole cells, and of the parts of JSON cells. */
    private static void addDigests(List<Line> lines, Words words) {
        for (Line line : lines) {
            if (line.table().plainName().equals("results_extract")) {
                // An extract has one digest for its three lists of tax ids.
                words.addDigestOf(line.cells()[line.table().column("nits")]
                        + line.cells()[line.table().column("cancelled")]
                        + line.cells()[line.table().column("lapsed")]);
            }
            for (String cell : line.cells()) {
                if (cell.length() >= SEALED) {
                    String text = Line.plain(cell);
                    words.addDigestOf(text);
                    if (text.startsWith("{")) {
                        AuditLogLinks.members(text).forEach(words::addDigestOf);
                    }
                }
            }
        }
    }

    private static Text text(Line line, Words words, Map<Integer, Part> others) {
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < line.cells().length; i++) {
            if (others.containsKey(i)) {
                parts.add(others.get(i));
            } else {
                parts.addAll(words.in(line.cells()[i]).parts());
            }
            parts.add(new Part.Fixed(i == line.cells().length - 1 ? "\n" : "\t"));
        }
        return Text.of(parts);
    }

    private void write(Table table, List<Text> rows) throws SQLException {
        try (Rows to = new Rows(copy, table.withColumns())) {
            for (int i = 1; i <= copies; i++) {
                for (Text row : rows) {
                    row.write(i, to.next());
                }
            }
        }
    }

    /** Buffers rows and writes them to a table with COPY. */
    static final class Rows implements AutoCloseable {

        private final CopyIn target;
        private final StringBuilder waiting = new StringBuilder();

        Rows(CopyManager copy, String table) throws SQLException {
            target = copy.copyIn("COPY " + table + " FROM STDIN");
        }

        StringBuilder next() throws SQLException {
            if (waiting.length() > CHUNK) {
                send();
            }
            return waiting;
        }

        private void send() throws SQLException {
            byte[] bytes = waiting.toString().getBytes(StandardCharsets.UTF_8);
            target.writeToCopy(bytes, 0, bytes.length);
            waiting.setLength(0);
        }

        @Override
        public void close() throws SQLException {
            send();
            target.endCopy();
        }
    }
}
