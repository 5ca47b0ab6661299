package org.hito.finance.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hito.finance.accounting.AccountingFiles.SOURCES;
import static org.hito.finance.accounting.AccountingFiles.read;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.platform.problem.TooLarge;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests parsing accounting spreadsheets in various layouts, and finding the contribution or project that each row
 * refers to.
 */
class AccountingFileReaderTest {

    private static final String RECEIPT = "RECEIVED 2026-03-13 1500000 Alcaldía · Estudios";
    private static final String EXPENSE = "SPENT 2026-03-20 250000.5 Alcaldía · Estudios";

    @Test
    void aTypeColumnWithTitlesBalancesAndTotals() {
        AccountingFileReader file = read("""
                CÁMARA DE COMERCIO;;;;
                Movimiento de marzo;;;;

                Fecha;Tipo;Aportante;Detalle;Valor
                01/03/2026;;;Saldo inicial;$ 10,00
                13/03/2026;Recibo de caja;NIT 890.905.211-1;Saldo final;$ 1.500.000,00
                ;;;Total ingresos;$ 1.500.000,00
                20/03/2026;CE;ALCALDIA;Total Energies;$ 250.000,50
                Total cuenta 111005;;;;$ 1.249.999,50
                """);

        assertThat(outcomes(file)).containsExactly(RECEIPT, EXPENSE);
    }

    @Test
    void separateColumnsAndSignedAmounts() {
        assertThat(outcomes(read("""
                        Date,Funder,Memo,Money in,Money out
                        2026-03-13,Alcaldía,Grant,"1,500,000.00",0
                        2026-03-20,Alcaldía,Print,-,"(250,000.50)"
                        """))).containsExactly(RECEIPT, EXPENSE);
        assertThat(outcomes(read(
                        "Fecha;Fuente;Valor\n13/03/2026;Alcaldía;1500000\n20/03/2026;Alcaldía;-250000,5",
                        Map.of("amounts", "SIGNED"))))
                .containsExactly(RECEIPT, EXPENSE);
    }

    @Test
    void theMeaningOfADebitIsAskedAndAThirdPartyIsContributorOrPayee() {
        String text = """
                Fecha elaboración;Identificación;Nombre del tercero;Débito;Crédito
                13/03/2026;890905211;MUNICIPIO;1500000;0
                20/03/2026;900123456;Imprenta;0;250000,5
                """;
        String pledge = SOURCES.pledges().get(0).id().toString();

        AccountingFileReader answered = read(text, Map.of("debit", "RECEIVED", "contribution", pledge));

        assertThat(outcomes(read(text))).containsExactly("open-question", "open-question");
        assertThat(outcomes(answered)).containsExactly(RECEIPT, EXPENSE);
        assertThat(answered.rows()).extracting(it -> it.values().payee()).containsExactly("", "Imprenta");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Ingreso;5;Telares;;;              | RECEIVED 2026-03-13 5 Telares S.A.S. · Ferias
            Ingreso;5;Telares;marca;;         | RECEIVED 2026-03-13 5 Telares S.A.S. · Diseño de marca · Marca
            Gasto;5;Telares;;pr-2026-001;     | SPENT 2026-03-13 5 Telares S.A.S. · Diseño de marca · Marca
            Gasto;5;;;MARCA;Pesos             | SPENT 2026-03-13 5 Marca
            Ingreso;USD 5;BID;;;USD           | RECEIVED 2026-03-13 5 BID · Misiones
            Ingreso;5;BID;;;COP               | currency
            Ingreso;USD 5;Alcaldía;;;         | currency
            Ingreso;5;Alcaldía;;;JPY          | currency
            Ingreso;5;;;Marca;                | no-contributor
            Gasto;5;;;;                       | no-source
            Gasto;5;Nadie;;;                  | unknown-contributor
            Gasto;5;;;Otro;                   | unknown-project
            Gasto;5;Alcaldía;;Marca;          | no-pledge
            Ingreso;-5;Alcaldía;;;            | RECEIVED 2026-03-13 -5 Alcaldía · Estudios
            Traslado;5;Alcaldía;;;            | open-question
            Gasto;0;Alcaldía;;;               | no-amount
            """)
    void aRowNamesItsSourceOrHasAProblem(String row, String expected) {
        assertThat(outcomes(read("Fecha;Tipo;Valor;Aportante;Propósito;Proyecto;Moneda\n13/03/2026;" + row)))
                .containsExactly(expected);
    }

    @Test
    void severalPledgesAreAmbiguousAndAMonthIsNoDay() {
        assertThat(outcomes(read("""
                        Fecha;Tipo;Valor;Aportante
                        13/03/2026;Ingreso;5;Telares
                        marzo 2026;Ingreso;5;Alcaldía
                        """))).containsExactly("ambiguous-pledge", "no-day");
    }

    @Test
    void tooManyRowsAreRejected() {
        assertThatThrownBy(() -> read("Fecha;Ingreso\n" + "13/03/2026;5\n".repeat(AccountingFileReader.MAX_ROWS + 1)))
                .isInstanceOf(TooLarge.class);
    }

    private static List<String> outcomes(AccountingFileReader file) {
        return Stream.concat(
                        file.rows().stream()
                                .map(AccountingRow::values)
                                .map(it -> "%s %s %s %s"
                                        .formatted(
                                                it.kind(), it.day(), it.amount().toPlainString(), it.source())),
                        file.problems().values().stream().map(it -> it.key().replace("accounting.problem.", "")))
                .toList();
    }
}
