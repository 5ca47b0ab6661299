package org.hito.integration.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.integration.table.TableDescription.Column;
import org.hito.platform.sql.PageOf;
import org.junit.jupiter.api.Test;
import org.springframework.web.util.DisconnectedClientHelper;

class LiveTableFileWriterTest {

    private static final ZoneId BOGOTA = ZoneId.of("America/Bogota");
    private static final TableDescription TABLE = new TableDescription(
            "test",
            "",
            "",
            "",
            Stream.of(Type.values()).map(it -> new Column(it.name(), it, "")).toList());

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void csvGuardsTextButNotNegativeNumbers() throws IOException {
        new LiveTableFileWriter(TABLE, BOGOTA, after -> rows(1, null)).writeCsv(out);

        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "\ufeff\"TEXT\",\"INTEGER\",\"DECIMAL\",\"BOOLEAN\",\"DATE\",\"DATETIME\"",
                        "\"'=1+1\",\"2027\",\"-1250000.5\",\"true\",\"2027-03-12\",\"2027-03-11T21:00:00-05:00\"");
    }

    @Test
    void xlsxHasTypedCellsAndTheRowsOfAllBatches() throws IOException {
        new LiveTableFileWriter(TABLE, BOGOTA, after -> rows(600, after == null ? "more" : null)).writeXlsx(() -> out);

        List<Row> rows = sheet(out.toByteArray());
        assertThat(rows).hasSize(1201);
        Row last = rows.get(1200);
        assertThat(last.getCell(0).getType()).isEqualTo(CellType.STRING);
        assertThat(last.getCellText(0)).isEqualTo("=1+1");
        assertThat(last.getCell(1).asNumber()).isEqualByComparingTo("2027");
        assertThat(last.getCell(2).asNumber()).isEqualByComparingTo("-1250000.5");
        assertThat(last.getCell(3).asBoolean()).isTrue();
        assertThat(last.getCell(4).asDate()).isEqualTo("2027-03-12T00:00:00");
        assertThat(last.getCell(5).asDate()).isEqualTo("2027-03-11T21:00:00.123");
    }

    @Test
    void aFailureMidwayLeavesNoValidWorkbookAndIsNotBlamedOnTheClient() {
        assertThatThrownBy(() -> failingInSecondBatch().writeXlsx(() -> out))
                .hasMessageContaining("incomplete")
                .matches(it -> !DisconnectedClientHelper.isClientDisconnectedException(it));

        assertThatThrownBy(() -> sheet(out.toByteArray())).isInstanceOf(IOException.class);
    }

    @Test
    void aClientThatLeftEndsTheDownloadBeforeTheNextBatch() throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThatThrownBy(() -> failingInSecondBatch().writeCsv(closed)).isInstanceOf(IOException.class);
    }

    private static LiveTableFileWriter failingInSecondBatch() {
        return new LiveTableFileWriter(TABLE, BOGOTA, after -> {
            if (after != null) {
                throw new UncheckedIOException(new EOFException("Connection reset"));
            }
            return rows(1000, "more");
        });
    }

    private static PageOf<Map<String, Object>> rows(int count, String next) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("TEXT", "=1+1");
        row.put("INTEGER", 2027);
        row.put("DECIMAL", new BigDecimal("-1250000.50"));
        row.put("BOOLEAN", true);
        row.put("DATE", LocalDate.of(2027, 3, 12));
        row.put("DATETIME", Instant.parse("2027-03-12T02:00:00.123Z"));
        return new PageOf<>(Collections.nCopies(count, row), next);
    }

    static List<Row> sheet(byte[] file) throws IOException {
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(file))) {
            return workbook.getFirstSheet().read();
        }
    }
}
