package org.hito.spreadsheet.random;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A generated test spreadsheet of measurements in a random locale, layout and file format, with the values that an
 * import must find in it. It uses no production code.
 */
final class RandomTable {

    record Series(String name, String unit) {}

    record Value(String indicator, LocalDate day, BigDecimal amount) {}

    static final List<Series> SERIES = List.of(
            new Series("Exportaciones", "USD"),
            new Series("Participación en ventas, región", "%"),
            new Series("Total de empleos", "empleos"));

    private enum Layout {
        LONG,
        UNNAMED_SERIES,
        INDICATORS_ACROSS,
        PERIODS_ACROSS
    }

    private final Dice dice;
    private final boolean spanish;
    private final boolean splitPeriods;
    private final NumberStyle numbers;
    private final PeriodStyle periods;
    private final List<Series> series = new ArrayList<>(SERIES);
    private final String valueHeading;
    private final TableFormat format;
    private final Layout layout;
    private final List<List<WrittenCell>> rows = new ArrayList<>();
    private final List<Value> values = new ArrayList<>();

    RandomTable(long seed) {
        dice = new Dice(seed);
        spanish = !dice.oneIn(3);
        splitPeriods = dice.oneIn(3);
        numbers = new NumberStyle(dice);
        periods = new PeriodStyle(dice, Locale.forLanguageTag(spanish ? "es-CO" : "en"), splitPeriods);
        valueHeading = dice.oneIn(4) ? word("Cifra reportada", "Reported") : word("Valor", "Value");
        format = dice.pick(TableFormat.values());
        layout = dice.oneIn(12)
                ? Layout.UNNAMED_SERIES
                : dice.pick(Layout.LONG, Layout.INDICATORS_ACROSS, Layout.PERIODS_ACROSS);
        Collections.rotate(series, dice.between(0, 2));
        series.subList(layout == Layout.UNNAMED_SERIES ? 1 : dice.between(1, 3), series.size())
                .clear();
        List<List<WrittenCell>> columns = switch (layout) {
            case LONG, UNNAMED_SERIES -> oneValuePerRow(layout == Layout.LONG);
            case INDICATORS_ACROSS -> indicatorsAcross();
            case PERIODS_ACROSS -> periodsAcross();
        };
        addNotes("Cámara de Comercio, informe de gestión", "Serie 2005 - 2024", "");
        for (int i = 0; i < columns.get(0).size(); i++) {
            int row = i;
            rows.add(columns.stream().map(it -> it.get(row)).toList());
        }
        addNotes(
                "", word("Fuente: DANE, cálculos propios", "Source: World Bank"), "p: provisional", "* Cifras de 2024");
    }

    List<Value> values() {
        return values;
    }

    String fileName() {
        return "series." + format.extension();
    }

    byte[] save() throws IOException {
        return format.write(rows, dice);
    }

    boolean decimalComma() {
        return numbers.decimalComma();
    }

    boolean monthFirst() {
        return periods.monthFirst();
    }

    int monthsPerPeriod() {
        return periods.months();
    }

    String valueHeading() {
        return valueHeading;
    }

    @Override
    public String toString() {
        return rows.stream()
                .map(row -> row.stream().map(WrittenCell::shown).collect(Collectors.joining(" | ")))
                .collect(Collectors.joining("\n", format + "\n", "\n"));
    }

    private List<List<WrittenCell>> oneValuePerRow(boolean named) {
        List<LocalDate> days = new ArrayList<>();
        List<WrittenCell> names = new ArrayList<>();
        List<WrittenCell> amounts = new ArrayList<>();
        for (Series it : series) {
            for (LocalDate day : periods.ends()) {
                days.add(day);
                names.add(WrittenCell.text(it.name()));
                amounts.add(measure(it, day));
            }
        }
        List<List<WrittenCell>> columns = periodColumns(days);
        if (named) {
            columns.add(
                    dice.between(0, columns.size()),
                    column(word("Indicador", "Indicator"), sometimesMerged(names).stream()));
        }
        columns.add(dice.between(0, columns.size()), column(valueHeading, amounts.stream()));
        distractors(days.size()).forEach(it -> columns.add(dice.between(0, columns.size()), it));
        return columns;
    }

    private List<List<WrittenCell>> indicatorsAcross() {
        List<List<WrittenCell>> columns = periodColumns(periods.ends());
        series.forEach(it ->
                columns.add(column(it.name(), periods.ends().stream().map(day -> measure(it, day)))));
        distractors(periods.ends().size()).forEach(it -> columns.add(dice.between(0, columns.size()), it));
        return columns;
    }

    private List<List<WrittenCell>> periodsAcross() {
        List<List<WrittenCell>> columns = distractors(series.size());
        int position = dice.between(0, columns.size());
        columns.add(
                position,
                column(
                        dice.pick(word("Indicador", "Indicator"), word("Concepto", "Series Name")),
                        series.stream().map(it -> WrittenCell.text(it.name()))));
        if (splitPeriods) {
            for (List<WrittenCell> column : columns) {
                column.set(0, column.get(0).merged(1, 2));
                column.add(1, WrittenCell.COVERED);
            }
        }
        List<WrittenCell> years =
                merged(periods.ends().stream().map(periods::year).toList(), true);
        int first = dice.between(position + 1, columns.size());
        for (int i = 0; i < years.size(); i++) {
            LocalDate day = periods.ends().get(i);
            List<WrittenCell> column = new ArrayList<>(
                    splitPeriods ? List.of(years.get(i), periods.part(day)) : List.of(periods.whole(day)));
            series.forEach(it -> column.add(measure(it, day)));
            columns.add(first + i, column);
        }
        return columns;
    }

    private List<List<WrittenCell>> periodColumns(List<LocalDate> days) {
        if (!splitPeriods) {
            String heading = dice.pick(
                    word("Fecha", "Date"), word("Periodo", "Period"), word("Fecha de corte", "Reference date"));
            return new ArrayList<>(List.of(column(heading, days.stream().map(periods::whole))));
        }
        String part = switch (periods.months()) {
            case 1 -> word("Mes", "Month");
            case 3 -> word("Trimestre", "Quarter");
            default -> word("Semestre", "Semester");
        };
        return new ArrayList<>(List.of(
                column(
                        word("Año", "Year"),
                        sometimesMerged(days.stream().map(periods::year).toList()).stream()),
                column(
                        dice.oneIn(5) ? word("Periodo", "Period") : part,
                        days.stream().map(periods::part))));
    }

    /** Columns that must never be read as measurements. */
    private List<List<WrittenCell>> distractors(int count) {
        List<List<WrittenCell>> columns = new ArrayList<>();
        columns.add(column(
                dice.pick("No.", "#", "Item"), IntStream.rangeClosed(1, count).mapToObj(WrittenCell::integer)));
        for (String heading :
                List.of(word("Línea base", "Baseline"), word("Meta 2030", "Target"), word("Muestra", "Sample"))) {
            columns.add(column(
                    heading,
                    Stream.generate(() -> numbers.write(numbers.next(), "")).limit(count)));
        }
        columns.add(column(
                word("Observaciones", "Remarks"),
                Stream.generate(() -> dice.pick("", "Dato \"revisado\"; ver acta", "Dos\nlíneas"))
                        .limit(count)
                        .map(WrittenCell::text)));
        columns.removeIf(it -> !dice.oneIn(5));
        return columns;
    }

    private WrittenCell measure(Series of, LocalDate day) {
        if (!values.isEmpty() && dice.oneIn(10)) {
            return WrittenCell.text(dice.pick("..", "n.d.", "-", layout == Layout.LONG ? "N/A" : ""));
        }
        BigDecimal amount = numbers.next();
        values.add(new Value(of.name(), day, amount.setScale(2, RoundingMode.HALF_UP)));
        return numbers.write(amount, of.unit());
    }

    private List<WrittenCell> sometimesMerged(List<WrittenCell> cells) {
        return dice.oneIn(3) ? merged(cells, false) : cells;
    }

    /** Merges each run of equal cells. */
    private static List<WrittenCell> merged(List<WrittenCell> cells, boolean across) {
        List<WrittenCell> merged = new ArrayList<>();
        while (merged.size() < cells.size()) {
            WrittenCell first = cells.get(merged.size());
            int run = (int)
                    cells.stream().skip(merged.size()).takeWhile(first::equals).count();
            merged.add(across ? first.merged(run, 1) : first.merged(1, run));
            merged.addAll(Collections.nCopies(run - 1, WrittenCell.COVERED));
        }
        return merged;
    }

    private void addNotes(String... notes) {
        Stream.of(notes).filter(it -> dice.oneIn(3)).forEach(it -> rows.add(List.of(WrittenCell.text(it))));
    }

    private static List<WrittenCell> column(String heading, Stream<WrittenCell> cells) {
        return new ArrayList<>(
                Stream.concat(Stream.of(WrittenCell.text(heading)), cells).toList());
    }

    private String word(String inSpanish, String inEnglish) {
        return spanish ? inSpanish : inEnglish;
    }
}
