package org.hito.bench.data;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.audit.AuditLogLinks;
import org.hito.audit.commit.CheckpointKey;
import org.hito.audit.commit.Commit;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * Builds a valid audit log for the records that are copied to make large benchmark data. A record with its own audit
 * stream (hash chain) gets a new one. Entries about it in the streams of councils and of the system are appended again,
 * except those that only mention its name, such as a firm's council seat, which is not copied.
 */
final class CopiedAuditLog {

    /** The audit tables. Data that the application derives from entries are rebuilt. */
    static final List<String> TABLES = List.of(
            "audit_entry",
            "audit_value",
            "audit_outbox",
            "integration_event",
            "audit_stream",
            "audit_commit",
            "audit_checkpoint",
            "audit_copy",
            "audit_word",
            "audit_word_until",
            "portfolio_clue",
            "portfolio_clue_looked");

    /** People, bodies and seats are not copied, even those of an initiative, so the entries that add them are left out. */
    private static final String ENTRIES = """
            SELECT e.stream, e.seq, e.at::text, e.actor_kind, e.actor::text, e.event, e.leaf, v.salt, v.data
            FROM audit_entry e JOIN audit_value v USING (stream, seq)
            WHERE e.event NOT IN ('council.body-added', 'council.seat-added') AND e.event NOT LIKE 'identity.firm-account-%' ORDER BY e.stream, e.seq
            """;

    /** @param columns at, actor_kind, actor and event, as COPY writes them */
    private record Entry(long seq, String columns, Text leaf, byte[] salt, Text data) {}

    private record Head(long seq, byte[] hash) {

        static final Head NONE = new Head(0, new byte[0]);
    }

    /**
     * Builds the search index, which would take the application ten minutes after its start with the indexes in place. It
     * uses a new table, because PostgreSQL fills only new tables on all cores.
     */
    private static final String WORDS = """
            CREATE UNLOGGED TABLE copied_word AS
            SELECT e.stream, e.seq, e.at, e.event, audit_words(v.data) AS words, audit_about(e.event, e.actor, e.stream, v.data) AS about
            FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq);
            TRUNCATE audit_word, audit_word_until;
            INSERT INTO audit_word (stream, seq, at, event, words, about) SELECT * FROM copied_word ORDER BY at, stream, seq;
            INSERT INTO audit_word_until (stream, seq) SELECT name, seq FROM audit_stream;
            DROP TABLE copied_word
            """;

    private final Connection database;
    private final CopyManager copy;
    private final Words words;
    private final Distinct distinct;
    private final int copies;
    private final CheckpointKey key;
    private final Map<String, List<Entry>> streams = new LinkedHashMap<>();

    /** @param key signs the entries added to each stream, as commits are signed */
    CopiedAuditLog(Connection database, Words words, Distinct distinct, int copies, CheckpointKey key)
            throws SQLException {
        this.key = key;
        this.database = database;
        this.copy = database.unwrap(PGConnection.class).getCopyAPI();
        this.words = words;
        this.distinct = distinct;
        this.copies = copies;
    }

    void write() throws SQLException {
        read();
        Map<String, Head> shared = heads();
        Map<String, Head> heads = new LinkedHashMap<>();
        try (LargeData.Rows to = new LargeData.Rows(copy, "audit_value (stream, seq, salt, data)")) {
            each(shared, (stream, seq, number, entry) -> {
                to.next().append(stream).append('\t').append(seq).append('\t');
                hex(entry.salt, to.next()).append('\t');
                to.next().append(Line.escaped(entry.data.of(number))).append('\n');
            });
        }
        String columns = "audit_entry (stream, seq, at, actor_kind, actor, event, leaf, prev, hash)";
        try (LargeData.Rows to = new LargeData.Rows(copy, columns)) {
            each(shared, (stream, seq, number, entry) -> {
                byte[] before = heads.getOrDefault(stream, shared.getOrDefault(stream, Head.NONE)).hash;
                String leaf = AuditLogLinks.leaf(entry.leaf.of(number), stream, seq, entry.salt, entry.data.of(number));
                byte[] hash = AuditLogLinks.link(before, leaf);
                heads.put(stream, new Head(seq, hash));
                to.next().append(stream).append('\t').append(seq).append('\t').append(entry.columns);
                to.next().append(Line.escaped(leaf)).append('\t');
                hex(before, to.next()).append('\t');
                hex(hash, to.next()).append('\n');
            });
        }
        write(heads);
        sign(shared, heads);
        try (Statement statement = database.createStatement()) {
            statement.execute(WORDS);
        }
    }

    private void sign(Map<String, Head> shared, Map<String, Head> heads) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement(
                "INSERT INTO audit_commit (stream, first, last, public_key, signature) VALUES (?, ?, ?, ?, ?)")) {
            for (Map.Entry<String, Head> head : heads.entrySet()) {
                long first = shared.getOrDefault(head.getKey(), Head.NONE).seq + 1;
                Head last = head.getValue();
                statement.setString(1, head.getKey());
                statement.setLong(2, first);
                statement.setLong(3, last.seq);
                statement.setBytes(4, key.encodedPublicKey());
                statement.setBytes(5, key.sign(new Commit(head.getKey(), first, last.seq, last.hash)));
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    private interface Work {
        void on(String stream, long seq, int copy, Entry entry) throws SQLException;
    }

    private void each(Map<String, Head> shared, Work work) throws SQLException {
        for (Map.Entry<String, List<Entry>> stream : streams.entrySet()) {
            Text name = words.in(stream.getKey());
            long last = name.changes() ? 0 : shared.get(stream.getKey()).seq;
            for (int i = 1; i <= copies; i++) {
                String to = name.of(i);
                for (Entry entry : stream.getValue()) {
                    work.on(to, name.changes() ? entry.seq : ++last, i, entry);
                }
            }
        }
    }

    private void read() throws SQLException {
        try (Statement statement = database.createStatement();
                ResultSet row = statement.executeQuery(ENTRIES)) {
            while (row.next()) {
                String stream = row.getString(1);
                Text leaf = words.in(row.getString(7));
                Text data = distinct.told(row.getString(9), words);
                if (words.in(stream).changes() || leaf.tellsOfAnother() || data.tellsOfAnother()) {
                    String actor = row.getString(5);
                    String columns = String.join(
                            "\t",
                            row.getString(3),
                            row.getString(4),
                            actor == null ? Line.NULL : actor,
                            row.getString(6),
                            "");
                    streams.computeIfAbsent(stream, it -> new ArrayList<>())
                            .add(new Entry(row.getLong(2), columns, leaf, row.getBytes(8), data));
                }
            }
        }
    }

    /** Returns the heads of the existing streams, to which entries are appended. */
    private Map<String, Head> heads() throws SQLException {
        Map<String, Head> heads = new LinkedHashMap<>();
        try (Statement statement = database.createStatement();
                ResultSet row = statement.executeQuery("SELECT name, seq, hash FROM audit_stream")) {
            while (row.next()) {
                heads.put(row.getString(1), new Head(row.getLong(2), row.getBytes(3)));
            }
        }
        return heads;
    }

    private void write(Map<String, Head> heads) throws SQLException {
        try (PreparedStatement statement =
                database.prepareStatement("INSERT INTO audit_stream (name, seq, hash) VALUES (?, ?, ?) "
                        + "ON CONFLICT (name) DO UPDATE SET seq = excluded.seq, hash = excluded.hash")) {
            for (Map.Entry<String, Head> head : heads.entrySet()) {
                statement.setString(1, head.getKey());
                statement.setLong(2, head.getValue().seq);
                statement.setBytes(3, head.getValue().hash);
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    private static StringBuilder hex(byte[] bytes, StringBuilder to) {
        return to.append("\\\\x").append(HexFormat.of().formatHex(bytes));
    }
}
