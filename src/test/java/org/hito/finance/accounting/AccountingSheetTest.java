package org.hito.finance.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.hito.finance.accounting.AccountingFiles.BANK;
import static org.hito.finance.accounting.AccountingFiles.SOURCES;
import static org.hito.finance.accounting.AccountingFiles.booked;
import static org.hito.finance.accounting.AccountingFiles.map;
import static org.hito.finance.accounting.AccountingFiles.openQuestions;
import static org.hito.finance.accounting.AccountingFiles.read;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what an accounting file says by itself: which rows count, what is asked, and whether it adds up. */
class AccountingSheetTest {

    private static final String CENTRES =
            "Fecha;Centro de costo;Concepto;Valor\n13/03/2026;Cacao;Giro;500\n14/03/2026;Turismo;Viaje;-70\n15/03/2026;Cacao;Multa;-9\n";

    /** In each file, a slash between spaces ends a row. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    Fecha;Cuenta;Debe;Haber / 13/03/2026;Banco;50; / 13/03/2026;Convenios;;50                           | 0/0    | rows.B           | Banco     | 50/0
    Fecha;Debe;Haber / Cuenta: Banco;; / 13/03/2026;;50 / Cuenta: Viajes;; / 13/03/2026;50;             | 0/0    | rows.ACCOUNT     | Cuenta: Banco | 0/50
    Fecha;Debe;Haber / 13/03/2026;50; / 13/03/2026;;50                                                  | 0/0    | legs             | SPENT     | 0/50
    Fecha;C. Costo;Valor / 13/03/2026;Cacao;-5 / 14/03/2026;Turismo;-7                                  | 0/0    | rows.B           | Cacao     | 0/5
    Fecha;Estado;Valor / 13/03/2026;Pagado;-5 / 14/03/2026;Borrador;-7                                  | 0/0    | rows.B           | Pagado    | 0/5
    Fecha;Concepto;Valor / 13/03/2026;Taxi;-5 / 14/03/2026;Hotel;-7 / 31/03/2026;Marzo;-12              | 0/12   | row.4            | ENTRY     | 0/24
    Fecha;Concepto;Valor / 13/03/2026;Giro;50 / 14/03/2026;Hotel;-7 / 31/03/2026;Queda;43               | 50/7   | row.4            | LEAVE_OUT | 50/7
    Fecha;Concepto;Valor / 13/03/2026;Pago;-8 / 14/03/2026;Reversión;8 / 15/03/2026;Pago;-8             | 0/8    | row.3            | LEAVE_OUT | 0/8
    Fecha;Tipo;Valor / 13/03/2026;Gasto;8 / 14/03/2026;Gasto;-8 / 15/03/2026;Gasto;3                    | 0/3    | row.3            | LEAVE_OUT | 0/3
    Fecha;Tipo;Valor;Neto a pagar / 13/03/2026;Gasto;100;89                                             | 0/0    | columnFor.AMOUNT | D         | 0/89
    Fecha;Valor;Resultado / 13/03/2026;-5;Exitoso / 14/03/2026;-7;Rechazado                             | 0/0    | rows.C           | Exitoso   | 0/5
    Fecha;Tipo;Planeado;Ejecutado / 13/03/2026;Gasto;100;89                                             | 0/0    | columnFor.AMOUNT | D         | 0/89
    Cifras en dólares; / Fecha;Valor / 13/03/2026;50                                                    | 0/0    | currency         | COP       | 50/0
    """)
    void aDoubtIsAskedAbout(String file, String unanswered, String key, String answer, String answered) {
        Mapping mapping = map(file.replace(" / ", "\n"), BANK);
        Mapping settled = mapping.with(Answers.NONE.with(key, answer));

        assertThat(openQuestions(mapping)).extracting(Question::key).containsExactly(key);
        assertThat(booked(mapping)).isEqualTo(unanswered);
        assertThat(openQuestions(settled)).isEmpty();
        assertThat(booked(settled)).isEqualTo(answered);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    Fecha;Concepto;Debe;Haber / 01/03/2026;Saldo anterior a 28/02;12; / 13/03/2026;Giro;50; / 14/03/2026;Pago;;8 / 31/03/2026;Total egresos marzo;;8 / 01/04/2026;Vienen;54; | 50/8 | ok ok
    Fecha;Concepto;Valor / 01/03/2026;Saldo inicial;12 / 14/03/2026;Pago;-8 / 31/03/2026;Saldo final;1  | 0/8    | 4
    Fecha;Valor;Saldo / 13/03/2026;-5;95 / 14/03/2026;-7;88 / 15/03/2026;-12;76                         | 0/24   | ok
    Fecha;Valor;Saldo / 15/03/2026;-9;79 / 14/03/2026;-7;88 / 13/03/2026;-5;95                          | 0/21   | ok
    Fecha;Valor;Saldo / 13/03/2026;-5;95 / 14/03/2026;-7;88 / 16/03/2026;-9;70 / 17/03/2026;-1;69       | 0/22   | 4
    Fecha;Concepto;Gasto / 13/03/2026;Taxi;5 / 14/03/2026;Hotel;7 / Total;;15                           | 0/12   | 4
    Fecha;Valor;Anulado / 13/03/2026;8,00-;Sí / 14/03/2026;9,00-;No                                     | 0/9    | ''
    Fecha;Descripción;Detalle;Debe;Haber;Saldo / Cuenta contable: 1110;;;50;8; / 13/03/2026;Giro;;50;0;0 / 14/03/2026;Pago;;0;8;0 | 50/8 | ok
    Fecha;Valor / 13/03/2026;$ 50,00+ / 14/03/2026;$ 8,00-                                              | 50/8   | ''
    Fecha;Tipo;Valor / 13/03/2026;Nota Crédito;50 / 14/03/2026;Nota Débito;8                            | 50/8   | ''
    """)
    void anOrdinaryFileGetsNoQuestionAndChecksItself(String file, String booked, String checks) {
        Mapping mapping = map(file.replace(" / ", "\n"), BANK);

        assertThat(openQuestions(mapping)).isEmpty();
        assertThat(read(mapping).problems()).isEmpty();
        assertThat(booked(mapping)).isEqualTo(booked);
        assertThat(read(mapping).sheet().checks().stream()
                        .map(it -> it.agrees() ? "ok" : String.valueOf(it.row()))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(checks);
    }

    @Test
    void aStatementHasItsYearsAndBalancesInTheHeading() {
        AccountingFileReader file = read(
                "DESDE;HASTA\n2025/11/30;2026/01/31\n\nSALDO ANTERIOR;SALDO ACTUAL\n10;52\n\nFECHA;DESCRIPCIÓN;VALOR\n2/12;Giro;50\n15/01;Pago;-8",
                BANK);

        assertThat(file.rows())
                .extracting(it -> it.values().day().toString())
                .containsExactly("2025-12-02", "2026-01-15");
        assertThat(file.sheet().checks()).singleElement().matches(FileCheck::agrees);
    }

    @Test
    void aReportByThirdPartyNamesEachOnceAndRestartsItsBalance() {
        AccountingFileReader file = read(
                "Tercero;Fecha;Nota;Debitos;Creditos;Saldo\nHotel;13/03/2026;Salón;0;5;-5\n;14/03/2026;Café;0;2;-7\nTotal Hotel;;;0;7;-7\nTaxis;15/03/2026;Ida;0;3;-3",
                BANK);

        assertThat(file.rows())
                .extracting(it -> it.values().payee() + " " + it.values().concept())
                .containsExactly("Hotel Salón", "Hotel Café", "Taxis Ida");
        assertThat(file.sheet().checks()).hasSize(2).allMatch(FileCheck::agrees);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Concepto", "Cliente", "Girador"})
    void aFunderThatTheFileNamesIsNotReplacedByTheDefault(String heading) {
        Mapping mapping = map("Fecha;" + heading + ";Valor\n13/03/2026;TELARES SAS;50", BANK);
        String key = openQuestions(mapping).get(0).key();

        assertThat(booked(mapping)).isEqualTo("0/0");
        assertThat(read(mapping.with(
                                Answers.NONE.with(key, SOURCES.pledges().get(1).id())))
                        .rows())
                .extracting(it -> it.values().source())
                .containsExactly("Telares S.A.S. · Ferias");
    }

    @Test
    void subtitlesCanTellReceiptsFromExpenses() {
        Mapping mapping =
                map("INGRESOS\nFecha;Valor\n13/03/2026;50\n\nGASTOS DE MARZO\nFecha;Valor\n14/03/2026;8", BANK);

        assertThat(booked(mapping.with(Answers.NONE.with("amounts", "SUBTITLES"))))
                .isEqualTo("50/8");
    }

    @Test
    void distinctionsAndAmountsOutsideTheFieldsAreNamed() {
        AccountingFileReader file = read(
                "Fecha;Valor;Sede;Abonado\n13/03/2026;-5;Centro;700\n14/03/2026;-7;Centro;\n15/03/2026;-9;Norte;",
                BANK);

        assertThat(UnusedContent.of(file.sheet())
                        .map(it -> it.text().arguments().get(1).key()))
                .containsExactly("700", "Norte (9); Centro (12)");
    }

    @Test
    void aRepeatedVoucherWaitsForAnAnswerAndATinyExpenseIsNamed() {
        Mapping mapping = map(
                "Fecha;Comprobante;Gasto\n13/03/2026;CE-5;410000\n13/03/2026;CE-5;410000\n14/03/2026;CE-6;85,5", BANK);

        assertThat(openQuestions(mapping)).extracting(Question::key).containsExactly("row.3");
        assertThat(booked(mapping)).isEqualTo("0/410085.5");
        assertThat(booked(mapping.with(Answers.NONE.with("row.3", "ENTRY")))).isEqualTo("0/820085.5");
        assertThat(SmallExpenses.among(read(mapping).rows(), Set.of(2, 3, 4)).map(it -> it.code() + it.rows()))
                .containsExactly("SMALL_EXPENSE[4]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Fecha;Área;Gasto\\n13/03/2026;Cacao;70\\n14/03/2026;Turismo;9        | rows.B           | Cacao  | 0/70
        Fecha;Cuenta;Gasto\\n13/03/2026;111005;70\\n14/03/2026;111010;9      | rows.B           | 111010 | 0/9
        Fecha;Valor bruto;Valor neto\\n13/03/2026;-100;-89                 | columnFor.AMOUNT | B      | 0/100
        Fecha;Valor bruto;Valor pagado\\n13/03/2026;-100;-89               | columnFor.AMOUNT | C      | 0/89
        Fecha;Subtotal;Neto a pagar\\n13/03/2026;-100;-89                  | columnFor.AMOUNT | C      | 0/89
        Fecha;Valor;Valor neto\\n13/03/2026;-100;-89                       | columnFor.AMOUNT | C      | 0/89
        """)
    void nothingIsBookedUntilTheQuestionAboutTheWholeFileIsAnswered(
            String text, String key, String answer, String booked) {
        Mapping mapping = map(text.translateEscapes(), BANK);

        assertThat(openQuestions(mapping)).extracting(Question::key).containsExactly(key);
        assertThat(booked(mapping)).isEqualTo("0/0");
        assertThat(booked(mapping.with(Answers.NONE.with(key, answer)))).isEqualTo(booked);
    }

    @Test
    void aFileInTheCommunitysNotationRaisesNoQuestion() {
        Mapping mapping = map("Fecha;Aportante;Gasto\n05/03/2026;Alcaldía;850.000", Map.of());

        assertThat(openQuestions(mapping)).isEmpty();
        assertThat(read(mapping).rows())
                .extracting(it -> it.values().day() + " " + it.values().amount().toPlainString())
                .containsExactly("2026-03-05 850000");
    }

    @Test
    void aCreditNoteAmongUnsignedExpensesIsAskedAbout() {
        Mapping mapping = map("Fecha;Concepto;Valor\n13/03/2026;Factura;50\n14/03/2026;Nota crédito;8", BANK)
                .with(Answers.NONE.with("amounts", "SPENT"));

        assertThat(openQuestions(mapping)).extracting(Question::key).containsExactly("row.3");
    }

    @Test
    void mergedStruckOutAndCommentedCellsAreNoticed() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "Hito", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Pagos");
            sheet.value(0, 0, "Fecha");
            sheet.value(0, 1, "Gasto");
            IntStream.rangeClosed(1, 4).forEach(it -> sheet.value(it, 0, "13/03/2026"));
            Map.of(1, 50, 3, 7, 4, 9).forEach((row, amount) -> sheet.value(row, 1, amount));
            sheet.range(1, 1, 2, 1).merge();
            sheet.style(3, 1).strikethrough().set();
            sheet.comment(4, 1, "No se pagó");
        }
        Mapping mapping = map(new SheetReader().open("pagos.xlsx", bytes.toByteArray()), BANK);

        assertThat(openQuestions(mapping)).extracting(Question::key).containsExactly("row.3", "row.4");
        assertThat(booked(mapping)).isEqualTo("0/59");
        assertThat(UnusedContent.of(read(mapping).sheet()).map(it -> it.code() + it.rows()))
                .containsExactly("CELL_COMMENT[5]");
    }

    @Test
    void aColumnThatTheCallerAssignsReplacesAGuess() {
        Mapping mapping = map("Fecha;Nota;Asunto;Valor\n13/03/2026;Urgente;Giro;50", BANK)
                .with(Answers.NONE.with("column.C", "CONCEPT"));

        assertThat(read(mapping).rows()).extracting(it -> it.values().concept()).containsExactly("Giro");
    }

    @Test
    void aColumnThatHadOnlyZerosCountsInTheNextFile() {
        Mapping first = map("Fecha;Valor;Anulado\n13/03/2026;-5;0", BANK);
        Mapping second = map("Fecha;Valor;Anulado\n13/04/2026;-7;0\n14/04/2026;-9;1", Map.of());

        assertThat(booked(second.with(RememberedAnswers.applyTo(second, RememberedAnswers.of(first, read(first))))))
                .isEqualTo("0/7");
    }

    @Test
    void theNextFileNeedsNoAnswerUntilItHasANewValue() {
        Mapping first = map(CENTRES, BANK).with(new Answers(Map.of("rows.B", "Cacao", "row.4", "LEAVE_OUT")));
        Answers memory = RememberedAnswers.of(first, read(first));
        Function<String, Mapping> next = text ->
                map(text, RememberedAnswers.applyTo(map(text, Map.of()), memory).values());

        Mapping longer = next.apply(CENTRES.replace("Valor\n", "Valor\n16/04/2026;Cacao;Taxi;-4\n"));
        Mapping withNewValue = next.apply("Fecha;Centro de costo;Concepto;Valor\n16/04/2026;Registros;Papel;-4\n");

        assertThat(memory.toString()).doesNotContain("Turismo", "Multa");
        assertThat(openQuestions(longer)).isEmpty();
        assertThat(booked(longer)).isEqualTo("500/4");
        assertThat(openQuestions(withNewValue)).extracting(Question::key).containsExactly("rows.B");
        assertThat(booked(withNewValue)).isEqualTo("0/0");
    }

    @Test
    void onePaymentThatIsListedForTwoInvoicesIsAskedAbout() {
        Mapping mapping = map(
                "Fecha;Comprobante;Factura;Gasto\n13/03/2026;CE-5;F-1;4100\n13/03/2026;CE-5;F-2;4100\n14/03/2026;CE-6;F-3;4100",
                BANK);

        assertThat(openQuestions(mapping)).extracting(Question::key).containsExactly("row.3");
    }

    @Test
    void aNoteBelowTheTableIsQuoted() {
        AccountingFileReader file = read("Fecha;Concepto;Gasto\n13/03/2026;Video;50\n\nEn amarillo: sin girar", BANK);

        assertThat(UnusedContent.of(file.sheet()))
                .singleElement()
                .satisfies(it -> assertThat(it.text().in(AccountingFiles.TEXTS)).contains("En amarillo: sin girar"));
    }

    @Test
    void theRarestConceptComesFirst() {
        AccountingFileReader file =
                read("Fecha;Concepto;Gasto\n13/03/2026;Taxi 1;50\n14/03/2026;TAXI 22;60\n15/03/2026;Traslado;7", BANK);

        assertThat(ConceptTotal.of(
                        file.rows().stream().map(AccountingRow::values).toList()))
                .extracting(
                        ConceptTotal::concept,
                        ConceptTotal::rows,
                        it -> it.amount().intValue())
                .containsExactly(tuple("Traslado", 1, 7), tuple("Taxi 1", 2, 110));
    }

    @Test
    void payingTheRestOfABillIsNoBalance() {
        assertThat(booked(
                        map("Fecha;Concepto;Gasto\n13/03/2026;Saldo a proveedor;50\n31/03/2026;Saldo a marzo;7", BANK)))
                .isEqualTo("0/50");
    }

    @Test
    void aNewValueInASecondColumnIsAskedAbout() {
        Mapping first = map("Fecha;Área;Programa;Gasto\n13/03/2026;Clústeres;Cacao;50", BANK);
        Mapping second = map("Fecha;Área;Programa;Gasto\n13/04/2026;Clústeres;Turismo;7", Map.of());

        assertThat(openQuestions(
                        second.with(RememberedAnswers.applyTo(second, RememberedAnswers.of(first, read(first))))))
                .extracting(Question::key)
                .containsExactly("rows.C");
    }

    @Test
    void anExceptionAmongNumberedRemarksIsQuoted() {
        AccountingFileReader file = read(
                "Fecha;Gasto;Respuesta\n13/03/2026;50;Abonado 51\n14/03/2026;7;Cuenta cerrada\n15/03/2026;9;Abonado 52",
                BANK);

        assertThat(UnusedContent.of(file.sheet()))
                .singleElement()
                .satisfies(it -> assertThat(it.text().in(AccountingFiles.TEXTS))
                        .contains("Cuenta cerrada (7); Abonado 51 (59)"));
    }

    @Test
    void aRowWithAVoucherAndAThirdPartyIsNoTotal() {
        assertThat(booked(map(
                        "Fecha;Comprobante;Tercero;Concepto;Gasto\n13/03/2026;CE-8;Total Energies;Total gira;50",
                        BANK)))
                .isEqualTo("0/50");
    }

    @Test
    void theFirstRowOfAFileWithoutHeadingsCounts() {
        Mapping mapping = map("13/03/2026;Abono;600\n14/03/2026;Pago;-7\n15/03/2026;Giro;-9", BANK)
                .with(new Answers(Map.of("column.A", "DAY", "column.B", "CONCEPT", "column.C", "AMOUNT")));

        assertThat(booked(mapping)).isEqualTo("600/16");
    }

    @Test
    void anInvoiceAndItsPaymentCountOnce() {
        Mapping mapping = map("Fecha;Comprobante;Gasto\n15/03/2026;FC-88;308000\n21/03/2026;CE-1307;308000", BANK);

        assertThat(booked(mapping)).isEqualTo("0/0");
        assertThat(booked(mapping.with(new Answers(Map.of("row.2", "LEAVE_OUT", "row.3", "ENTRY")))))
                .isEqualTo("0/308000");
    }

    @ParameterizedTest
    @CsvSource({
        "Saldo a María,0/13",
        "Saldo a Diana,0/13",
        "Saldo a Findeter,0/13",
        "Saldo al mayorista,0/13",
        "Saldo a marzo,0/8",
        "Saldo a mar31,0/8",
        "Saldo al final del mes,0/8",
        "Saldo a 31 de marzo,0/8"
    })
    void onlyAWholeWordDatesABalance(String concept, String expected) {
        assertThat(booked(map("Fecha;Concepto;Valor\n14/03/2026;Taxi;-8\n31/03/2026;" + concept + ";-5", BANK)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "Nota Crédito;50,Nota Débito;8",
        "Nota Crédito;50,Nota Débito;-8",
        "7001;50,7002;-8",
        "Giro del convenio;50,Pago;-8"
    })
    void aTransactionColumnIsTheTypeOnlyIfItHoldsTypes(String receipt, String expense) {
        assertThat(booked(map("Fecha;Transacción;Valor\n13/03/2026;" + receipt + "\n14/03/2026;" + expense, BANK)))
                .isEqualTo("50/8");
    }

    @Test
    void aMappingIsReadOnce() {
        Mapping mapping = map(CENTRES, BANK);
        AccountingSheet first = AccountingFiles.read(mapping).sheet();

        assertThat(AccountingFiles.read(mapping).sheet()).isSameAs(first);
    }
}
