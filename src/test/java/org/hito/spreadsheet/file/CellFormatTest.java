package org.hito.spreadsheet.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.value.DateColumn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CellFormatTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            General                 | 1.0049999999999999 | 1.005
            General                 | 123456789012345.67 | 123456789012345.67
            0.0%;[Red]\\(0.0%\\)    | -0.125             | -12.5%
            0.0" %"                 | 12.5               | 12.5%
            0.0_%                   | 12.5               | 12.5
            0 "days"                | 12                 | 12
            [$USD] #,##0.00         | 6.164              | 6.164
            0.0,, "M"               | 1500000            | 1500000
            00000                   | 5001               | 05001
            [$-240A]d" de "mmmm;@   | 46295.9            | 2026-09-30
            yyyy-mm-dd hh:mm:ss.000 | 46295.5            | 2026-09-30
            mmmm" de "yyyy          | 46266              | 2026-09
            mmm-yy                  | 46280              | 2026-09-15
            yyyy                    | 46023              | 2026
            [h]:mm                  | 1.5                | 36:00
            dd/mm/yyyy              | 900000000          | #NUM!
            """)
    void convertsAStoredNumberAccordingToItsCellFormat(String format, BigDecimal stored, String text) {
        assertThat(CellFormat.of(format).cell(stored, false).text()).isEqualTo(text);
    }

    @Test
    void onlyTrailingCommasScale() {
        assertThat(CellFormat.of("#,##0,").scaled()).isTrue();
        assertThat(CellFormat.of("#,##0.00").scaled()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"46295,false", "44833,true", "202609,true"})
    void aDateWithoutItsFormatFollowsTheDateSystem(BigDecimal stored, boolean from1904) {
        Cell cell = CellFormat.GENERAL.cell(stored, from1904);

        assertThat(DateColumn.of("", List.of(cell), null, null)
                        .read(cell)
                        .value()
                        .last())
                .isEqualTo("2026-09-30");
        assertThat(cell.number()).isEqualByComparingTo(stored);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[$USD] #,##0|USD",
                "\"US$\" #,##0.00|USD",
                "#,##0\\ [$€-C0A]|EUR",
                "[$COP]\\ #,##0|COP",
                "0\"USD\"|USD",
                "[$$-240A] #,##0|",
                "\"$\"#,##0|"
            })
    void aFormatCanNameACurrency(String code, NamedCurrency expected) {
        Cell cell = CellFormat.of(code).cell(BigDecimal.TEN, false);

        assertThat(cell.currency()).isEqualTo(expected);
        assertThat(cell.number()).isEqualByComparingTo(BigDecimal.TEN);
    }
}
