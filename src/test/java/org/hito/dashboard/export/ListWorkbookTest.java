package org.hito.dashboard.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.hito.platform.download.ListExport;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageOf;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.StaticMessageSource;
import org.springframework.ui.ExtendedModelMap;

class ListWorkbookTest {

    private final ExtendedModelMap model = new ExtendedModelMap();

    @Test
    void numbersAndDatesAreTypedAndTextIsNeverAFormula() throws IOException {
        ListExport.offer(model, "test", List.of("=1+1 <b>&"))
                .column("text", it -> it)
                .column("amount", it -> new BigDecimal("1250.5"))
                .column("day", it -> LocalDate.of(2027, 3, 12))
                .column("time", it -> Instant.parse("2027-03-12T02:00:00Z"));

        Row row = written(null).get(1);

        assertThat(row.getCell(0).getType()).isEqualTo(CellType.STRING);
        assertThat(row.getCellText(0)).isEqualTo("=1+1 <b>&");
        assertThat(row.getCell(1).asNumber()).isEqualByComparingTo("1250.5");
        assertThat(row.getCell(2).asDate()).isEqualTo("2027-03-12T00:00:00");
        assertThat(row.getCell(3).asDate()).isEqualTo("2027-03-11T21:00:00");
    }

    @Test
    void hasTheRowsOfAllPagesAndThenTheWarning() throws IOException {
        List<String> all = IntStream.range(0, 1200).mapToObj(n -> "row " + n).toList();
        ListExport.offer(model, "test", next -> PageOf.of(all, next, 200, it -> it))
                .column("text", it -> it);

        assertThat(written("Changed"))
                .extracting(it -> it.getCellText(0))
                .hasSize(1202)
                .containsSequence(all)
                .endsWith("Changed");
    }

    @Test
    void rejectsAListAboveTheLimit() {
        ListExport.offer(model, "test", Collections.nCopies(ListWorkbook.MAX_ROWS + 1, "x"))
                .column("text", it -> it);

        assertThatThrownBy(() -> written(null)).isInstanceOf(BadInput.class);
    }

    private List<Row> written(String warning) throws IOException {
        StaticMessageSource texts = new StaticMessageSource();
        texts.setUseCodeAsDefaultMessage(true);
        return rows(new ListWorkbook(texts, Locale.ENGLISH, ZoneId.of("America/Bogota"))
                .write(ListExport.offeredIn(model), warning));
    }

    static List<Row> rows(byte[] file) throws IOException {
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(file))) {
            return workbook.getFirstSheet().read();
        }
    }
}
