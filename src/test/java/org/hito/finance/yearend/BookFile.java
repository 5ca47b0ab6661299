package org.hito.finance.yearend;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A month of the accountant's ledger, or of the bank account in which the province's money is kept. It repeats the last days of the month before.
 *
 * @param rows from the file's second line on
 */
record BookFile(String name, String text, List<Row> rows) {

    /**
     * @param event null for the entry that closes or opens a year
     * @param fund the fund whose cash it changes
     */
    record Row(TrueBooks.@Nullable Event event, TrueBooks.Fund fund, LocalDate day, long change) {}

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("dd/MM/yyyy");

    /** @param funders the names of the province and the city */
    static List<BookFile> of(TrueBooks books, List<String> funders, Random random) {
        List<Row> all = new ArrayList<>();
        books.events.forEach(event -> Stream.of(TrueBooks.Fund.values())
                .filter(it -> event.change(it) != 0)
                .forEach(it -> all.add(new Row(event, it, event.day(), event.change(it)))));
        LocalDate newYear = books.october.plusMonths(3);
        all.add(new Row(null, TrueBooks.Fund.OLD, newYear.minusDays(1), 17 * TrueBooks.MILLION));
        all.add(new Row(null, TrueBooks.Fund.OLD, newYear.plusDays(random.nextInt(3)), 23 * TrueBooks.MILLION));
        all.sort(Comparator.comparing(Row::day));
        List<BookFile> files = new ArrayList<>();
        for (int month = 0; month < 6; month++) {
            LocalDate first = books.october.plusMonths(month);
            LocalDate from = first.minusDays(random.nextInt(15));
            List<Row> rows = all.stream()
                    .filter(it -> !it.day().isBefore(from) && it.day().isBefore(first.plusMonths(1)))
                    .toList();
            files.add(write(
                    "auxiliar-" + month,
                    "Fecha;Comprobante;Aportante;Proyecto;Pagado a;Concepto;Ingresos;Egresos",
                    rows,
                    it -> inLedger(it, funders.get(it.fund().funder))));
            files.add(write(
                    "extracto-" + month,
                    "Fecha;Descripción;Valor",
                    rows.stream().filter(BookFile::isInBank).toList(),
                    it -> (it.change() > 0 ? "ABONO ACH" : "PAGO PSE") + ";" + it.change()));
        }
        files.removeIf(it -> it.rows().isEmpty());
        return files;
    }

    Row row(int number) {
        return rows.get(number - 2);
    }

    private static BookFile write(String name, String headings, List<Row> rows, Function<Row, String> cells) {
        return new BookFile(
                name + ".csv",
                rows.stream()
                        .map(it -> DAY.format(it.day()) + ";" + cells.apply(it))
                        .collect(Collectors.joining("\n", headings + "\n", "\n")),
                rows);
    }

    /** A transfer moves nothing in the bank. */
    private static boolean isInBank(Row row) {
        return row.event() != null && row.fund().funder == 0 && row.event().kind() != TrueBooks.Kind.TRANSFER;
    }

    private static String inLedger(Row row, String funder) {
        TrueBooks.Event event = row.event();
        String amounts = row.change() > 0 ? row.change() + ";" : ";" + -row.change();
        if (event == null) {
            return "CC-%d;;;;%s;%s"
                    .formatted(
                            row.day().getYear(),
                            row.day().getMonthValue() == 12 ? "Cierre del ejercicio" : "Asiento de apertura",
                            amounts);
        }
        String concept = switch (event.kind()) {
            case RECEIPT -> "Desembolso";
            case EXPENSE -> "Servicios del mes";
            case REFUND -> "Devolución de recursos no ejecutados";
            case TRANSFER -> "Traslado de saldo entre convenios";
        };
        return String.join(
                ";",
                (row.change() > 0 ? "RC-" : "CE-") + event.number(),
                funder,
                row.fund() == TrueBooks.Fund.PROJECT ? "Marca" : "",
                event.kind() == TrueBooks.Kind.REFUND ? funder : event.payee(),
                concept,
                amounts);
    }
}
