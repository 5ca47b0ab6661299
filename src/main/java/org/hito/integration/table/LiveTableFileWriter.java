package org.hito.integration.table;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.hito.platform.download.Csv;
import org.hito.platform.download.Workbooks;
import org.hito.platform.download.XlsxSheet;
import org.hito.platform.print.Rendering;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;

/**
 * Streams a live table (a data feed for Excel and Power BI) as CSV or XLSX, batch by batch. After a failure the output is
 * left unfinished, so that the server can cut the connection.
 */
public final class LiveTableFileWriter {

    private interface RowWriter {
        void write(Collection<@Nullable Object> cells) throws IOException;
    }

    private final String name;
    private final List<String> headings;
    private final ZoneId zone;
    private final Function<@Nullable String, PageOf<Map<String, @Nullable Object>>> batches;
    private PageOf<Map<String, @Nullable Object>> batch;

    /** Reads the first batch, while a failure can still become an error response. */
    public LiveTableFileWriter(
            TableDescription table,
            ZoneId zone,
            Function<@Nullable String, PageOf<Map<String, @Nullable Object>>> batches) {
        this.name = table.name();
        this.headings =
                table.columns().stream().map(TableDescription.Column::name).toList();
        this.zone = zone;
        this.batches = batches;
        this.batch = batches.apply(null);
    }

    public void writeCsv(OutputStream out) throws IOException {
        Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        text.write('\ufeff' + Csv.line(headings.toArray()));
        writeRows(
                cells -> text.write(Csv.line(cells.stream().map(this::csvValue).toArray())));
        text.flush();
    }

    public void writeXlsx(Rendering.Download download) throws IOException {
        Workbooks.send(download, workbook -> {
            XlsxSheet sheet = new XlsxSheet(workbook.newWorksheet(name), zone, headings);
            writeRows(sheet::add);
            sheet.finish(null);
        });
    }

    private @Nullable Object csvValue(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return new BigDecimal(number.stripTrailingZeros().toPlainString());
        }
        return value instanceof Instant time
                ? DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                        time.truncatedTo(ChronoUnit.SECONDS).atZone(zone))
                : value;
    }

    private void writeRows(RowWriter writer) throws IOException {
        do {
            for (Map<String, @Nullable Object> row : batch.items()) {
                writer.write(row.values());
            }
        } while (readNextBatch());
    }

    private boolean readNextBatch() {
        if (batch.next() == null) {
            return false;
        }
        try {
            batch = batches.apply(batch.next());
            return true;
        } catch (RuntimeException failure) {
            // As a cause, a broken database connection could pass for a client that left, and the response would end
            // normally.
            IllegalStateException incomplete = new IllegalStateException("The table " + name + " is incomplete");
            incomplete.addSuppressed(failure);
            throw incomplete;
        }
    }
}
