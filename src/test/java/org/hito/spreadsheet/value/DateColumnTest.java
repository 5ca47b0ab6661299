package org.hito.spreadsheet.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.PeriodKind;
import org.hito.spreadsheet.table.Cell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DateColumnTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            2023p | 2023-12-31
            2024pr | 2024-12-31
            2022 (p) | 2022-12-31
            2021* | 2021-12-31
            2021 1/ | 2021-12-31
            2020 [YR2020] | 2020-12-31
            202601 | 2026-01-31
            20260215 | 2026-02-15
            2026M03 | 2026-03-31
            I-2024 | 2024-03-31
            2024pr III | 2024-09-30
            3T24 | 2024-09-30
            2024 H1 | 2024-06-30
            2nd quarter of 2024 | 2024-06-30
            Ene - Mar 2022 | 2022-03-31
            Nov 21 - Ene 22 | 2022-01-31
            ene-23 | 2023-01-31
            set-21 | 2021-09-30
            dic.-98 | 1998-12-31
            2026/04/30 | 2026-04-30
            2019-01-01T00:00:00.000 | 2019-01-01
            Monday, March 2, 2026 | 2026-03-02
            Enero | MISSING_YEAR
            202613 | NOT_A_DATE
            2024-2025 | NOT_A_DATE
            Meta 2026 | NOT_A_DATE
            "#REF!" | SPREADSHEET_ERROR
            """)
    void readsPublishedForms(String text, String expected) {
        assertThat(alone(Cell.of(text))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Fecha | 10/01/2026;11/30/2026 | false | 2026-10-01;2026-11-30
            Fecha | 10/01/2026;30/11/2026 | false | 2026-01-10;2026-11-30
            Fecha | 10/01/2026;2026-11-30 | true | 2026-01-10;2026-11-30
            Fecha | 01/01/2026 | false | 2026-01-01
            Fecha | 30/10/2026;11/30/2026 | false | 2026-10-30;OTHER_DATE_ORDER
            Fecha | 2025-1;2025-2 | true | 2025-01-31;2025-02-28
            Fecha | 2025-2;2025-7 | false | 2025-02-28;2025-07-31
            Fecha | 2025-01;2025-02 | false | 2025-01-31;2025-02-28
            Fecha | 2024-02;2025-01 | true | 2024-02-29;2025-01-31
            Semestre | 2025-1;2025-2 | false | 2025-06-30;2025-12-31
            Fecha | 2025-I;2025-II | true | 2025-03-31;2025-06-30
            Fecha | 2025-I;2025-III | false | 2025-03-31;2025-09-30
            """)
    void decidesForTheWholeColumn(String heading, String texts, boolean asks, String expected) {
        DateColumn column = DateColumn.of(heading, cells(texts), null, null);

        assertThat(column.order().assumed() || column.periodKind().assumed()).isEqualTo(asks);
        assertThat(cells(texts)).map(it -> outcome(column.read(it))).containsExactly(expected.split(";"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Año;Mes | 2025;Enero | 2025-01-31
            Mes;Año | 2;2,025 | 2025-02-28
            Año;Trimestre | 2025p;2 | 2025-06-30
            Año;Semestre | 2025;II | 2025-12-31
            Año;Trimestre;Mes | 2025;II;Abril | 2025-04-30
            Año;Mes;Día | 2025;3;4 | 2025-03-04
            Año;Mes | 2025; | INCOMPLETE_PERIOD
            Año;Mes | 2025;Total | INCOMPLETE_PERIOD
            """)
    void joinsColumns(String headings, String texts, String expected) {
        assertThat(alone(PeriodParts.ofColumns(List.of(headings.split(";")), cells(texts))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            2024pr;III | 2024-09-30
            Serie;2024;2024 | 2024-12-31
            Semestre;2024;I | 2024-06-30
            2021;Feb - Abr | 2021-04-30
            2021;Nov 21 - Ene 22 | 2022-01-31
            2021;Nov - Ene | INCOMPLETE_PERIOD
            2024;Meta | INCOMPLETE_PERIOD
            """)
    void joinsHeadingRows(String texts, String expected) {
        assertThat(alone(PeriodParts.ofHeading(cells(texts)))).isEqualTo(expected);
    }

    @Test
    void ordinaryWordsAndCodesAreNotPartsOfAYear() {
        assertThat(cells("Sí;IT;M50;3;II;S1;Ene - Mar"))
                .filteredOn(PeriodParts::isPartOfYear)
                .isEqualTo(cells("II;S1;Ene - Mar"));
    }

    @Test
    void offersOnlyTheKindsThatFitEveryCell() {
        assertThat(DateColumn.of("", cells("2025-2;2025-3"), null, null)
                        .periodKind()
                        .readings(Locale.ENGLISH))
                .isEqualTo(Map.of(
                        PeriodKind.MONTH, "February 28, 2025",
                        PeriodKind.TWO_MONTHS, "April 30, 2025",
                        PeriodKind.QUARTER, "June 30, 2025",
                        PeriodKind.FOUR_MONTHS, "August 31, 2025"));
    }

    @Test
    void aCellThatContradictsTheAnswerIsAnError() {
        List<Cell> cells = cells("2025-2;2025-3;03/04/2025;30/04/2025");
        DateColumn column = DateColumn.of("", cells, DateOrder.MDY, PeriodKind.SEMESTER);

        assertThat(cells)
                .map(it -> outcome(column.read(it)))
                .containsExactly("2025-12-31", "OTHER_PERIOD_KIND", "2025-03-04", "OTHER_DATE_ORDER");
    }

    private static List<Cell> cells(String texts) {
        return Stream.of(texts.split(";", -1)).map(Cell::of).toList();
    }

    private static String alone(Cell cell) {
        return outcome(DateColumn.of("", List.of(cell), null, null).read(cell));
    }

    private static String outcome(Reading<DateRange> reading) {
        return String.valueOf(
                reading.value() == null ? reading.error() : reading.value().last());
    }
}
