package org.hito.spreadsheet.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.Sheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatedUnitsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Cifras en dólares, a una TRM de 4.000 pesos | USD
            Cuenta 123456 USD al 31/03/2026             | USD
            Aportes USD 2026                            | USD
            Exportaciones (MM USD)                      | millones USD
            Cifras en miles de millones de pesos        | miles de millones COP
            Cifras en billones                          | billones
            Valores en $000                             | miles
            Producción en toneladas                     | toneladas
            """)
    void aNoteStatesAUnit(String note, String unit) {
        assertThat(StatedUnit.ofNote(note).text()).isEqualTo(unit);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Fechas como DD/MM/AAAA",
                "Incluye el 4x1000 y el 4 x mil",
                "Casos por cada 100 mil habitantes",
                "Nota: el BID giró además 5.000 USD",
                "Saldo anterior $ 5.000.000",
                "Peso neto de la carga",
                "Nota: TRM del dólar 4.100",
                "Nota: el convenio total es de 50 millones",
                "Programa Mil Empresas",
                "Convenio Ruta del Millón",
                "Cali A.M.",
                "Cuenta 000"
            })
    void otherNotesStateNone(String note) {
        assertThat(StatedUnit.ofNote(note)).isEqualTo(StatedUnit.NONE);
    }

    @Test
    void theEndOfALongTitleCounts() {
        String title = "Informe de aportes ".repeat(6) + "en dólares";

        assertThat(units(title + "\nValor (neto)\tFuente\n48\tCenso", 2)
                        .ofColumn(0)
                        .text())
                .isEqualTo("USD");
    }

    @Test
    void aRemarkBetweenTheRowsCountsButANameDoesNot() {
        String table = "Valor\tFuente\n48\tCenso\n%s\n5\tDANE\n7\tCámara";

        assertThat(units(table.formatted("Cifras en millones"), 1).ofColumn(0).text())
                .isEqualTo("millones");
        assertThat(units(table.formatted("Todo a Mil Dólares"), 1).ofColumn(0).text())
                .isEmpty();
    }

    @Test
    void theNameOfTheSheetCounts() {
        Sheet table = new SheetReader().paste("Valor\tFuente\n48\tCenso").sheet(row -> 0, null, 1);
        Sheet named =
                new Sheet("Miles de USD", table.header(), table.headingRows(), table.lines(), List.of(), List.of());

        assertThat(new StatedUnits(named, it -> it > 0).ofColumn(0).text()).isEqualTo("miles USD");
    }

    @Test
    void rowsInDifferentScalesAreRefused() {
        StatedUnits units = units("Valor\tEscala\n48\tmiles\n5\tmillones", 1);

        assertThatThrownBy(() -> units.ofColumn(0)).isInstanceOf(BadInput.class);
    }

    private static StatedUnits units(String text, int headingRow) {
        Sheet sheet = new SheetReader().paste(text).sheet(row -> 0, null, headingRow);
        return new StatedUnits(sheet, it -> it > 0);
    }
}
