package org.hito.admin.export;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.sql.DataSource;
import org.hito.platform.database.StoredBytes;
import org.hito.platform.download.Csv;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** Writes a consistent snapshot of all records and files as a ZIP. Rows are streamed, so their number does not matter. */
@Component
class DataExportWriter {

    private static final int ROWS_AT_ONCE = 500;
    private static final String FILES = "document_view WHERE id NOT IN (SELECT id FROM hito_past.withdrawn_documents)";
    private static final String GUIDE = "takeout/README.md";
    private static final String TRAIL = """
            SELECT e.stream, e.seq, e.at, e.actor_kind, e.actor, e.event, v.data::json AS data FROM audit_entry e
            LEFT JOIN audit_value v ON v.stream = e.stream AND v.seq = e.seq ORDER BY e.stream, e.seq
            """;

    private final ExportedTables exportedTables;
    private final JdbcTemplate rows;
    private final TransactionTemplate snapshot;
    private final JsonMapper json;

    DataExportWriter(
            ExportedTables exportedTables, DataSource data, PlatformTransactionManager transactions, JsonMapper json) {
        this.exportedTables = exportedTables;
        this.json = json;
        rows = new JdbcTemplate(data);
        rows.setFetchSize(ROWS_AT_ONCE);
        snapshot = new TransactionTemplate(transactions);
        snapshot.setReadOnly(true);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    }

    /** @param percent receives the progress */
    void to(OutputStream out, IntConsumer percent) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new NonClosingStream(out), StandardCharsets.UTF_8)) {
            snapshot.executeWithoutResult(status -> {
                try {
                    all(zip, percent);
                } catch (IOException gone) {
                    throw new UncheckedIOException(gone);
                }
            });
        } catch (UncheckedIOException gone) {
            throw gone.getCause();
        }
    }

    private void all(ZipOutputStream zip, IntConsumer percent) throws IOException {
        List<ExportedTables.Kind> kinds = exportedTables.kinds();
        int files = Objects.requireNonNull(rows.queryForObject("SELECT count(*) FROM " + FILES, Integer.class));
        int steps = kinds.size() + 1 + files;
        int done = 0;
        begin(zip, "README.md");
        try (InputStream guide = new ClassPathResource(GUIDE).getInputStream()) {
            guide.transferTo(zip);
        }
        begin(zip, "format.json");
        zip.write(json.writerWithDefaultPrettyPrinter().writeValueAsBytes(Map.of("version", 1, "records", kinds)));
        for (ExportedTables.Kind kind : kinds) {
            table(zip, kind.name(), kind.select());
            percent.accept(100 * ++done / steps);
        }
        table(zip, "history", TRAIL);
        int before = ++done;
        int[] written = {0};
        rows.query("SELECT id, name FROM " + FILES + " ORDER BY id", row -> {
            within(() -> {
                begin(zip, "files/" + row.getString("id") + "/" + row.getString("name"));
                StoredBytes.of(JdbcClient.create(rows), "document", row.getObject("id", UUID.class))
                        .writeTo(zip);
            });
            percent.accept(100 * (before + ++written[0]) / steps);
        });
        rows.query("""
                SELECT 'logos/' || name AS name, content FROM community_logo_view
                UNION ALL SELECT 'questionnaires/' || scheme || '.yaml', content FROM assessment_questionnaire
                UNION ALL SELECT 'statements/' || statement || '.' || lower(format), content FROM finance_statement_file
                UNION ALL SELECT 'models/' || release || '/' || name, content FROM modelling_file ORDER BY name
                """, (RowCallbackHandler) row -> within(() -> {
            begin(zip, row.getString("name"));
            zip.write(row.getBytes("content"));
        }));
    }

    /** Writes a table twice: as JSON and as CSV. */
    private void table(ZipOutputStream zip, String name, String select) throws IOException {
        begin(zip, "json/" + name + ".json");
        write(zip, "[");
        boolean[] first = {true};
        rows.query("SELECT row_to_json(r)::text FROM (" + select + ") r", (RowCallbackHandler) row -> within(() -> {
            write(zip, (first[0] ? "\n" : ",\n") + row.getString(1));
            first[0] = false;
        }));
        write(zip, "\n]\n");
        begin(zip, "csv/" + name + ".csv");
        write(zip, "\ufeff");
        rows.query(select, result -> {
            within(() -> csv(zip, result));
            return true;
        });
    }

    /** The headings come from the metadata, so an empty table has them too. */
    private static void csv(OutputStream out, ResultSet result) throws IOException, SQLException {
        @Nullable Object[] cells = new @Nullable Object[result.getMetaData().getColumnCount()];
        for (int i = 0; i < cells.length; i++) {
            cells[i] = result.getMetaData().getColumnLabel(i + 1);
        }
        write(out, Csv.line(cells));
        while (result.next()) {
            for (int i = 0; i < cells.length; i++) {
                cells[i] = cell(result, i + 1);
            }
            write(out, Csv.line(cells));
        }
    }

    /** Formats a value for spreadsheets instead of using the database's text form. */
    private static @Nullable String cell(ResultSet row, int column) throws SQLException {
        String written = row.getString(column);
        String type = row.getMetaData().getColumnTypeName(column);
        if (written == null) {
            return null;
        }
        if (type.equals("timestamptz")) {
            return row.getObject(column, OffsetDateTime.class).toString();
        }
        if (type.equals("bool")) {
            return String.valueOf(row.getBoolean(column));
        }
        return type.startsWith("_")
                ? Arrays.stream((Object[]) row.getArray(column).getArray())
                        .map(String::valueOf)
                        .collect(Collectors.joining("; "))
                : written;
    }

    private interface Writing {
        void run() throws IOException, SQLException;
    }

    private static void within(Writing writing) throws SQLException {
        try {
            writing.run();
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void begin(ZipOutputStream zip, String path) throws IOException {
        zip.putNextEntry(new ZipEntry(path));
    }

    /** Leaves the underlying stream open for the caller to close. */
    private static final class NonClosingStream extends FilterOutputStream {

        NonClosingStream(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
        }

        @Override
        public void close() throws IOException {
            flush();
        }
    }
}
