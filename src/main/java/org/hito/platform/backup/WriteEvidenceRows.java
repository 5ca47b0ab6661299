package org.hito.platform.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.hito.platform.backup.BackupManifest.Table;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * Writes a table of evidence files in the text format of COPY, with the content as its last column. The content is read in pieces,
 * because COPY would put each whole file into memory. With an {@link EvidenceStore} the last column is the SHA-256 of the stored file.
 */
final class WriteEvidenceRows {

    private static final String CONTENT = "content";
    private static final int PIECE = 512 * 1024;
    private static final int ROWS_AT_A_TIME = 500;

    private final Connection reading;
    private final Table table;
    private final String place;
    private final @Nullable EvidenceStore store;

    /** @param reading in a repeatable-read transaction, in which a {@code ctid} keeps naming the same row */
    WriteEvidenceRows(Connection reading, Table table, @Nullable EvidenceStore store) throws SQLException {
        this.reading = reading;
        this.table = table;
        this.place = BackupFile.qualifiedName(reading, table);
        this.store = store;
    }

    /** @return the table with its columns in the order in which they were written */
    Table to(OutputStream out) throws SQLException, IOException {
        List<String> others = new ArrayList<>(table.columnNames());
        others.remove(CONTENT);
        String columns = String.join(", ", others);
        // the content itself is hashed: a changed file must not take the place of the stored original
        String hash = store == null ? "''" : "encode(sha256(coalesce(content, '')), 'hex')";
        long count = 0;
        try (Statement statement = reading.createStatement()) {
            statement.setFetchSize(ROWS_AT_A_TIME);
            try (ResultSet rows =
                    statement.executeQuery("SELECT ctid, octet_length(content), %s FROM %s".formatted(hash, place))) {
                while (rows.next()) {
                    row(rows.getString(1), columns, rows.getInt(2), rows.getString(3), out);
                    count++;
                }
            }
        }
        return new Table(table.name(), table.past(), columns + ", " + CONTENT, count);
    }

    private void row(String ctid, String columns, int length, String sha256, OutputStream out)
            throws SQLException, IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        reading.unwrap(PGConnection.class)
                .getCopyAPI()
                .copyOut("COPY (SELECT %s FROM %s WHERE ctid = '%s') TO STDOUT".formatted(columns, place, ctid), line);
        out.write(line.toByteArray(), 0, line.size() - 1);
        out.write('\t');
        if (store == null) {
            content(ctid, length, HexOutput.begin(out));
        } else {
            store.add(sha256, file -> content(ctid, length, file));
            out.write(sha256.getBytes(StandardCharsets.US_ASCII));
        }
        out.write('\n');
    }

    private void content(String ctid, int length, OutputStream out) throws SQLException, IOException {
        try (PreparedStatement statement = reading.prepareStatement(
                "SELECT substring(content FROM ? FOR %d) FROM %s WHERE ctid = ?::tid".formatted(PIECE, place))) {
            statement.setString(2, ctid);
            for (int from = 0; from < length; from += PIECE) {
                statement.setInt(1, from + 1);
                try (ResultSet piece = statement.executeQuery()) {
                    piece.next();
                    out.write(piece.getBytes(1));
                }
            }
        }
    }
}
