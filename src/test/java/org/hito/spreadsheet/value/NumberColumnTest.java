package org.hito.spreadsheet.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.form.typed.DecimalSign;
import org.hito.spreadsheet.table.Cell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberColumnTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            6.164;7.25;0.125 | SETTLED | 6.16;7.25;0.13
            6.164;0.125 | SETTLED | 6.16;0.13
            6.164;7,25 | SETTLED | 6164;7.25
            6,164;1.000.000 | SETTLED | 6.16;1000000
            6.164;1234.567 | SETTLED | 6.16;1234.57
            6.164;12 | ASSUMED | 6164;12
            6.164;1,250 | ASSUMED | 6164;1250
            6,164;12 | ASSUMED | 6164;12
            12;..;n.d.;-;N/A | IRRELEVANT | 12;none;none;none;none
            1,5;2,5;7.25 | SETTLED | 1.5;2.5;OTHER_DECIMAL_SIGN
            1,5;2,5;7.25;1.250 | ASSUMED | 1.5;2.5;OTHER_DECIMAL_SIGN;1250
            """)
    void decidesTheDecimalSignForTheWholeColumn(String texts, ColumnFormat.Basis basis, String expected) {
        List<Cell> cells = Stream.of(texts.split(";")).map(Cell::of).toList();
        NumberColumn column = NumberColumn.of(cells, null);

        assertThat(column.decimal().basis()).isEqualTo(basis);
        assertThat(cells).map(it -> outcome(column.read(it, ""))).containsExactly(expected.split(";"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            (1.250) | USD | -1250
            $ (1.250,5) | USD | -1250.5
            (3,5 %) | % | -3.5
            -$ 12 | COP | -12
            −3,5 | % | -3.5
            +3,5 | % | 3.5
            ,5 | % | 0.5
            USD 1.200 | USD | 1200
            1,5 millones | USD | 1500000
            1,5 millones | miles de USD | 1500
            $ 1'500.000,oo M/CTE. | COP | 1500000
            2 mill. | COP | 2000000
            1,2E+06 | USD | 1200000
            1.234E+06 | USD | 1234000
            1 234 567,891 | USD | 1234567.89
            0,4449 | USD | 0.44
            12,5 (p) | USD | 12.5
            (12,5) p | USD | -12.5
            12,5pr | USD | 12.5
            120 1/ | USD | 120
            120² | USD | 120
            80 m² | m² | 80
            40 empleos | empleos | 40
            USD 1.200 | COP | OTHER_UNIT
            10 a 12 | USD | OTHER_UNIT
            10-12 | USD | NOT_A_NUMBER
            12 5 | USD | NOT_A_NUMBER
            <5 | USD | NOT_A_NUMBER
            1.2.3 | USD | NOT_A_NUMBER
            1E+999999999 | USD | OTHER_UNIT
            "#¡DIV/0!" | USD | SPREADSHEET_ERROR
            """)
    void readsPublishedForms(String text, String unit, String expected) {
        Cell cell = Cell.of(text);

        assertThat(outcome(NumberColumn.of(List.of(cell), null).read(cell, unit)))
                .isEqualTo(expected);
    }

    @Test
    void anAmbiguousColumnOffersBothReadingsAndFollowsTheAnswer() {
        Cell cell = Cell.of("6.164");

        assertThat(NumberColumn.of(List.of(cell), null).decimal().readings(Locale.ENGLISH))
                .isEqualTo(Map.of(DecimalSign.COMMA, "6\u00a0164", DecimalSign.POINT, "6.1640"));
        assertThat(NumberColumn.of(List.of(cell), DecimalSign.POINT).read(cell, ""))
                .isEqualTo(new Reading<>(new BigDecimal("6.16"), null, true, false));
    }

    @Test
    void storedNumbersNeitherSettleNorFollowTheDecimalSign() {
        Cell stored = Cell.of(new BigDecimal("2.6749999999999998"));
        NumberColumn column = NumberColumn.of(List.of(stored, Cell.of("6.164")), null);

        assertThat(column.decimal().assumed()).isTrue();
        assertThat(outcome(column.read(stored, ""))).isEqualTo("2.68");
        assertThat(outcome(column.read(Cell.ofPercent(new BigDecimal("12.5")), "%")))
                .isEqualTo("12.5");
        assertThat(column.read(Cell.of(new BigDecimal("0.30000000000000004")), "")
                        .rounded())
                .isFalse();
    }

    private static String outcome(Reading<BigDecimal> reading) {
        return reading.isEmpty() ? "none" : Objects.toString(reading.value(), String.valueOf(reading.error()));
    }
}
