package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.Spendings;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DateRange;
import org.hito.platform.download.Csv;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.Reading;
import org.hito.spreadsheet.value.ValueError;
import org.hito.spreadsheet.value.YesNo;
import org.jspecify.annotations.Nullable;

/** Reads the date, the amount and the side of a row of an accounting file. An unreadable one gives an {@link AccountingRowException}. */
final class RowCells {

    /** @param currencies those that the cell may be in */
    record Amount(AccountingField field, BigDecimal value, Set<String> currencies) {}

    private final MappedSheet sheet;
    private final AccountingSchema schema;
    private final FileTitles titles;
    private final @Nullable String statedCurrency;
    private final ConvertedDates convertedDates;
    private final @Nullable NavigableMap<Integer, EntrySide> subtitles;
    private final NavigableMap<Integer, String> thirdParties = new TreeMap<>();

    RowCells(MappedSheet sheet, AccountingSchema schema) {
        this.sheet = sheet;
        this.schema = schema;
        this.titles = new FileTitles(sheet.sheet());
        this.statedCurrency = AccountingField.AMOUNTS.stream()
                .flatMap(it -> sheet.statedUnit(it.name()).currency().stream())
                .findFirst()
                .orElse(null);
        this.convertedDates = new ConvertedDates(sheet);
        String answer = sheet.answers().get(AccountingSchema.AMOUNTS);
        this.subtitles = AccountingSchema.SUBTITLES.equals(answer) ? schema.sideSubtitles(sheet.sheet()) : null;
        sheet.sheet().lines().forEach(it -> thirdParties.put(it.number(), text(it, AccountingField.THIRD_PARTY)));
        thirdParties.values().removeIf(String::isEmpty);
    }

    MappedSheet sheet() {
        return sheet;
    }

    ConvertedDates convertedDates() {
        return convertedDates;
    }

    FileTitles titles() {
        return titles;
    }

    Reading<DateRange> date(Sheet.Line line) {
        DateColumn dates = sheet.dates(AccountingField.DAY.name());
        Cell cell = convertedDates.of(line);
        return dates.read(titles.withYear(
                        cell.text(),
                        Objects.requireNonNullElse(
                                sheet.answers().get(Answers.DATE_ORDER, DateOrder.class), DateOrder.DMY))
                .map(Cell::of)
                .orElse(cell));
    }

    LocalDate day(Sheet.Line line) {
        DateRange range = value(date(line), text(line, AccountingField.DAY));
        if (range == null || !range.first().equals(range.last())) {
            throw new AccountingRowException("accounting.problem.no-day");
        }
        return range.first();
    }

    /** In whatever currency the cell is. Null if it is blank or no number. */
    @Nullable
    BigDecimal number(Cell cell, AccountingField field) {
        NumberColumn numbers = numbers(field);
        return numbers.read(
                        cell,
                        Objects.requireNonNullElse(numbers.currency(cell), NamedCurrency.COP)
                                .name())
                .value();
    }

    @Nullable
    BigDecimal number(Sheet.Line line, AccountingField field) {
        return has(field) ? number(sheet.cell(line, field.name()), field) : null;
    }

    /** A currency that the sheet states is asked about, so it does not make a number unreadable. */
    private NumberColumn numbers(AccountingField field) {
        return sheet.numbers(field.name()).onlyIn("");
    }

    /** The currency that the sheet states for all its amounts. */
    @Nullable
    String statedCurrency() {
        return statedCurrency;
    }

    /** The currency that the row or the sheet names, or else pesos. */
    String currency(Sheet.Line line) {
        String stated = text(line, AccountingField.CURRENCY);
        return stated.matches("[A-Z]{3}")
                ? stated
                : Optional.ofNullable(NamedCurrency.in(stated))
                        .or(() -> AccountingField.AMOUNTS.stream()
                                .filter(this::has)
                                .flatMap(it -> Stream.ofNullable(numbers(it).currency(sheet.cell(line, it.name()))))
                                .findFirst())
                        .map(Enum::name)
                        .orElse(Objects.requireNonNullElse(statedCurrency, Spendings.CURRENCY));
    }

    /** Where a question is still open, a debit counts as a receipt and anything else as an expense. */
    boolean isExpense(Sheet.Line line, AccountingField field, BigDecimal value) {
        try {
            return kind(line, field, value) == Movement.Kind.SPENT;
        } catch (AccountingRowException reportedWithItsRow) {
            return field != AccountingField.DEBIT && (field != AccountingField.AMOUNT || side(line) != EntrySide.DEBIT);
        }
    }

    @Nullable
    EntrySide side(Sheet.Line line) {
        String written = text(line, AccountingField.TYPE);
        EntrySide known = schema.side(written);
        return known != null || written.isEmpty() ? known : TypeWords.answered(written, sheet.answers());
    }

    /** Whether a type of voucher is plainly a receipt or a payment, as RC and CE are. */
    boolean isCashType(String written) {
        EntrySide side = schema.side(written);
        return side == EntrySide.INCOME || side == EntrySide.EXPENSE;
    }

    /** A report that is grouped by third party names each only in its first row, and in its total. */
    String thirdParty(Sheet.Line line) {
        Map.Entry<Integer, String> above = thirdParties.floorEntry(line.number());
        Map.Entry<Integer, String> below = thirdParties.higherEntry(line.number());
        return above != null && below != null && below.getValue().equalsIgnoreCase("Total " + above.getValue())
                ? above.getValue()
                : text(line, AccountingField.THIRD_PARTY);
    }

    /** Empty for a placeholder without a number, such as "0000". */
    String voucher(Sheet.Line line) {
        String written = text(line, AccountingField.VOUCHER);
        return written.matches(".*[1-9].*") ? written : "";
    }

    boolean saysYes(Sheet.Line line, AccountingField field) {
        return Boolean.TRUE.equals(YesNo.read(sheet.cell(line, field.name())).value());
    }

    /** The one amount of the row that is not zero. */
    Amount amount(Sheet.Line line) {
        List<Amount> amounts = AccountingField.AMOUNTS.stream()
                .filter(this::has)
                .flatMap(it -> Stream.ofNullable(amount(line, it)))
                .toList();
        if (amounts.size() != 1) {
            throw new AccountingRowException(
                    amounts.isEmpty() ? "accounting.problem.no-amount" : "accounting.problem.two-amounts");
        }
        return amounts.get(0);
    }

    private @Nullable Amount amount(Sheet.Line line, AccountingField field) {
        Cell cell = sheet.cell(line, field.name());
        if (isSplit(line, field)) {
            throw new AccountingRowException(
                    "accounting.problem.split-amount",
                    cell.text() + "," + line.cell(sheet.columns(field.name()).get(0) + 1));
        }
        NumberColumn numbers = numbers(field);
        Set<String> currencies = schema.sources().currencies();
        currencies.removeIf(it -> numbers.read(cell, it).error() != null);
        BigDecimal value =
                value(numbers.read(cell, currencies.stream().findFirst().orElse(Spendings.CURRENCY)), cell.text());
        String stated = NameNormaliser.of(text(line, AccountingField.CURRENCY));
        if (!stated.isEmpty()) {
            currencies.removeIf(it ->
                    numbers.read(Cell.of("1 " + stated), it).error() != null && !stated.equalsIgnoreCase(it));
        }
        return value == null || value.signum() == 0 ? null : new Amount(field, value, currencies);
    }

    /** An amount with commas and no quotes spills into the next cells of a CSV file, and pushes its row beyond the last heading. */
    private boolean isSplit(Sheet.Line line, AccountingField field) {
        int column = sheet.columns(field.name()).get(0);
        List<String> header = sheet.sheet().header();
        int last = IntStream.range(0, header.size())
                .filter(it -> !header.get(it).isEmpty())
                .max()
                .orElse(line.width());
        return IntStream.range(last + 1, line.width())
                        .anyMatch(it -> !line.cell(it).isEmpty())
                && line.typed(column).type() == Cell.Type.TEXT
                && line.cell(column).matches("[-$ ]*[\\d.]+")
                && line.cell(column + 1).matches("\\d{2}|\\d{3}(\\.\\d+)?");
    }

    Movement.Kind kind(Sheet.Line line, AccountingField field, BigDecimal value) {
        if (field != AccountingField.AMOUNT) {
            return kind(EntrySide.valueOf(field.name()));
        }
        if (has(AccountingField.TYPE)) {
            String written = text(line, AccountingField.TYPE);
            EntrySide side = side(line);
            if (side == null) {
                throw new AccountingRowException("accounting.problem.unknown-type", written);
            }
            return kind(side);
        }
        if (subtitles != null) {
            return kind(Optional.ofNullable(subtitles.floorEntry(line.number()))
                    .orElseThrow(() -> new AccountingRowException("accounting.problem.no-subtitle"))
                    .getValue());
        }
        if (AccountingSchema.SIGNED.equals(sheet.answers().get(AccountingSchema.AMOUNTS))) {
            return value.signum() < 0 ? Movement.Kind.SPENT : Movement.Kind.RECEIVED;
        }
        return answered(AccountingSchema.AMOUNTS);
    }

    private Movement.Kind kind(EntrySide side) {
        return switch (side) {
            case INCOME -> Movement.Kind.RECEIVED;
            case EXPENSE -> Movement.Kind.SPENT;
            case DEBIT -> answered(AccountingSchema.DEBIT);
            case CREDIT ->
                answered(AccountingSchema.DEBIT) == Movement.Kind.SPENT ? Movement.Kind.RECEIVED : Movement.Kind.SPENT;
        };
    }

    private Movement.Kind answered(String question) {
        Movement.Kind kind = sheet.answers().get(question, Movement.Kind.class);
        if (kind == null) {
            throw new AccountingRowException(
                    "accounting.problem.open-question", Message.of("accounting.question." + question));
        }
        return kind;
    }

    private static <T> @Nullable T value(Reading<T> reading, String written) {
        ValueError error = reading.error();
        if (error != null) {
            throw new AccountingRowException(error.key(), written);
        }
        return reading.value();
    }

    boolean has(AccountingField field) {
        return sheet.has(field.name());
    }

    String text(Sheet.Line line, AccountingField field) {
        Cell cell = sheet.cell(line, field.name());
        return NoValue.is(cell) ? "" : Csv.value(cell.text());
    }
}
