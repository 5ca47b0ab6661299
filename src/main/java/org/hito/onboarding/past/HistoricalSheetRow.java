package org.hito.onboarding.past;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.QuantityParser;
import org.hito.platform.problem.InvalidData;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.Reading;
import org.hito.spreadsheet.value.ValueError;
import org.hito.spreadsheet.value.YesNo;

/**
 * Reads the cells of one row of an initiative's historical data in a workbook. An unreadable cell is reported once, gives no
 * value, and makes the row invalid.
 */
final class HistoricalSheetRow {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
    private static final BigDecimal MAX_NUMBER = BigDecimal.valueOf(1_000_000_000_000L);

    private final PastSheet kind;
    private final MappedSheet sheet;
    private final Sheet.Line line;
    private final HistoricalDataImportRun workbook;
    private final Set<String> faulty = new HashSet<>();

    HistoricalSheetRow(PastSheet kind, MappedSheet sheet, Sheet.Line line, HistoricalDataImportRun workbook) {
        this.kind = kind;
        this.sheet = sheet;
        this.line = line;
        this.workbook = workbook;
    }

    boolean isValid() {
        return faulty.isEmpty();
    }

    /** The cell as it is, without any check. */
    String written(String key) {
        return cell(key).text();
    }

    /** Empty if the cell is. */
    String text(String key) {
        String text = cell(key).text();
        int limit = kind.column(key).maxLength();
        if (CellError.is(text)) {
            fault(key, Message.of(ValueError.SPREADSHEET_ERROR.key(), text));
        } else if (text.length() > limit) {
            fault(key, Message.of("past.problem.too-long", limit));
        } else if (text.isEmpty()) {
            absent(key);
        }
        return text;
    }

    String contributor() {
        return workbook.rowDecisions().contributor(sheet.sheet(), text("contributor"));
    }

    /** @param unit that a cell may name, such as a currency */
    Optional<BigDecimal> number(String key, String unit) {
        Cell cell = cell(key);
        if (NoValue.is(cell) && !CellError.is(cell.text())) {
            return absent(key);
        }
        if (cell.copy()) {
            return fault(key, Message.of("past.problem.merged"));
        }
        if (cell.text().contains("%") && QuantityParser.hasOtherSymbol(cell.text(), unit)) {
            return fault(key, Message.of("past.problem.percentage", cell.text(), unit));
        }
        Reading<BigDecimal> reading = sheet.numbers(key).read(cell, unit);
        if (reading.rounded()) {
            note("ROUNDED", key);
        }
        return value(key, reading)
                .flatMap(it -> it.abs().compareTo(MAX_NUMBER) > 0
                        ? fault(key, Message.of("past.problem.too-large"))
                        : Optional.of(it));
    }

    Optional<BigDecimal> amount(String key, String currency) {
        return number(key, currency)
                .flatMap(it -> it.signum() < 0 ? fault(key, Message.of("past.problem.negative")) : Optional.of(it));
    }

    /** The currency that an amount's own text, format or heading names. */
    Optional<String> currencyOf(String key) {
        return Optional.ofNullable(sheet.numbers(key).currency(cell(key))).map(Enum::name);
    }

    /** A value of an indicator. A unit in the row must not name another scale or currency than the indicator's. */
    Optional<BigDecimal> quantity(String key, String unit) {
        String written = text("unit");
        if (!written.isEmpty()
                && (QuantityParser.scale(written) != QuantityParser.scale(unit)
                        || NamedCurrency.differ(written, unit))) {
            return fault("unit", Message.of("past.problem.other-unit", written, unit));
        }
        return number(key, unit);
    }

    /** Whether any cell, used or not, is just these words. */
    boolean says(Pattern pattern) {
        return line.cells().stream().anyMatch(pattern.asMatchPredicate());
    }

    /** A bare 0.5 or 1 could be a fraction or a percentage, so it is an error. */
    Optional<Integer> percent(String key) {
        return number(key, "%").flatMap(it -> {
            boolean unclear = it.signum() > 0
                    && it.compareTo(BigDecimal.ONE) <= 0
                    && !cell(key).text().contains("%");
            return unclear || it.signum() < 0 || it.compareTo(HUNDRED) > 0
                    ? fault(key, Message.of("past.problem.percent"))
                    : Optional.of(it.setScale(0, RoundingMode.DOWN).intValue());
        });
    }

    /** A year, quarter or month is read as its last day. */
    Optional<LocalDate> day(String key) {
        return range(key, "PERIOD_END").map(DateRange::last);
    }

    /** A year, quarter or month is read as its first day. */
    Optional<LocalDate> firstDay(String key) {
        return range(key, "PERIOD_START").map(DateRange::first);
    }

    private Optional<DateRange> range(String key, String warning) {
        if (NoValue.is(cell(key)) && !CellError.is(cell(key).text())) {
            return absent(key);
        }
        Optional<DateRange> range = value(key, sheet.dates(key).read(cell(key)));
        range.filter(it -> !it.first().equals(it.last())).ifPresent(it -> note(warning, key));
        return range;
    }

    /** The date of an earlier decision. Importing a later one would be a way around a gate or a vote. */
    Optional<LocalDate> beforeArrival(String key, Optional<LocalDate> day) {
        return day.flatMap(it -> it.isBefore(workbook.arrivedOn())
                ? Optional.of(it)
                : fault(key, Message.of("past.problem.after-arrival", workbook.format(workbook.arrivedOn()))));
    }

    <E extends Enum<E>> Optional<E> choice(String key, Class<E> type) {
        HistoricalSheetColumn column = kind.column(key);
        String written = sheet.has(key)
                ? cell(key).text()
                : Objects.toString(sheet.answers().get(HistoricalDataSchema.answerKey(kind, column)), "");
        E found = sheet.choices(key).find(written, type);
        if (found != null || (written.isEmpty() && !column.required())) {
            return Optional.ofNullable(found);
        }
        String options = column.options().stream()
                .map(it -> workbook.format(Message.of(it)))
                .collect(Collectors.joining("; "));
        return fault(
                key,
                written.isEmpty()
                        ? Message.of("creation.arrival.sheet.choose", options)
                        : Message.of("creation.arrival.sheet.option", written, options));
    }

    /** False if the cell is empty. */
    boolean yes(String key) {
        return !NoValue.is(cell(key)) && value(key, YesNo.read(cell(key))).orElse(false);
    }

    /** Reports a missing value that other cells of the row make necessary. */
    <T> Optional<T> needed(String key, Optional<T> value) {
        return value.isPresent() ? value : fault(key, Message.of("past.problem.missing"));
    }

    private <T> Optional<T> value(String key, Reading<T> reading) {
        ValueError error = reading.error();
        if (error != null) {
            return fault(key, Message.of(error.key(), cell(key).text()));
        }
        return reading.value() == null ? absent(key) : Optional.ofNullable(reading.value());
    }

    private <T> Optional<T> absent(String key) {
        return kind.column(key).required() ? fault(key, Message.of("past.problem.missing")) : Optional.empty();
    }

    /** @param key of a column, or empty for the whole row */
    <T> Optional<T> fault(String key, Message message) {
        if (faulty.add(key)) {
            workbook.findings()
                    .fault(
                            sheet.sheet().name(),
                            line.number(),
                            heading(key),
                            message,
                            cell(key).text());
        }
        return Optional.empty();
    }

    /** Reports an error of a form at the column with the key of its field. */
    void fault(InvalidData.Error error) {
        boolean known = kind.columns().stream().anyMatch(it -> it.key().equals(error.field()));
        fault(known ? error.field() : "", Message.text(error.message()));
    }

    void note(String code, String key) {
        workbook.findings().note(code, sheet.sheet().name(), heading(key), line.number());
    }

    /** A warning about this row alone. */
    void warn(String code, Message text) {
        workbook.warn(code, sheet.sheet().name(), line.number(), text);
    }

    private String heading(String key) {
        return key.isEmpty() || sheet.has(key) ? sheet.heading(key) : workbook.format(kind.label(kind.column(key)));
    }

    private Cell cell(String key) {
        return sheet.cell(line, key);
    }
}
