package org.hito.spreadsheet.value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.form.typed.DecimalSign;
import org.hito.form.typed.FootnoteMarks;
import org.hito.form.typed.QuantityParser;
import org.hito.form.typed.TypedNumberParser;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.NamedCurrency;
import org.jspecify.annotations.Nullable;

/**
 * Parses the numbers of a spreadsheet column, using the same decimal separator for all its cells. A cell that
 * contradicts that separator is an error.
 */
public final class NumberColumn {

    public static final int DECIMALS = 2;

    private static final String COMMON_UNITS = "COP USD EUR %";
    /** Spreadsheets show 15 digits. Any further decimals are noise from binary arithmetic. */
    private static final int SHOWN_DIGITS = 15;

    private final ColumnFormat<DecimalSign> decimal;
    /** Without an answer or any cell that shows a decimal sign, both signs separate thousands. */
    private final boolean onlyThousands;

    /** The scale of a bare number, as a power of ten. Null if it is that of the expected unit. */
    private final @Nullable Integer zeros;

    /** That of a cell which names none, or null. */
    private final @Nullable NamedCurrency currency;

    /** The currency that the sheet states anywhere, or empty. It can contradict the expected one, but is never chosen. */
    private final String statedCurrency;

    private NumberColumn(
            ColumnFormat<DecimalSign> decimal,
            boolean onlyThousands,
            @Nullable Integer zeros,
            @Nullable NamedCurrency currency,
            String statedCurrency) {
        this.statedCurrency = statedCurrency;
        this.zeros = zeros;
        this.currency = currency;
        this.onlyThousands = onlyThousands;
        this.decimal = decimal;
    }

    /** Without an answer or a cell that settles it, the separator in {@code 1.250} or {@code 1,250} is assumed to mark thousands. */
    public static NumberColumn of(List<Cell> cells, @Nullable DecimalSign answer) {
        List<String> texts = cells.stream()
                .filter(it -> it.number() == null)
                .map(Cell::text)
                .filter(it -> it.contains(".") || it.contains(","))
                .toList();
        DecimalSign preferred = numbers(texts)
                .filter(NumberText::isAmbiguous)
                .findFirst()
                .map(NumberText::unusedSign)
                .orElse(DecimalSign.COMMA);
        ColumnFormat<DecimalSign> decimal = ColumnFormat.decide(
                texts,
                Stream.of(preferred, DecimalSign.COMMA, DecimalSign.POINT)
                        .distinct()
                        .toList(),
                answer,
                (text, sign) -> NumberText.of(text).flatMap(it -> it.value(sign)),
                ValueText::number);
        return new NumberColumn(
                decimal,
                decimal.assumed()
                        && numbers(texts).noneMatch(it -> it.readings().count() == 1),
                null,
                null,
                "");
    }

    /** The same reader for a column whose heading or title says how its numbers are meant. */
    public NumberColumn stated(@Nullable Integer powerOfTen, @Nullable NamedCurrency named) {
        return new NumberColumn(decimal, onlyThousands, powerOfTen, named, statedCurrency);
    }

    /** The same reader, which refuses to read a number in any other currency. Empty allows all. */
    public NumberColumn onlyIn(String code) {
        return new NumberColumn(decimal, onlyThousands, zeros, currency, code);
    }

    /** The currency that the cell's text, its format or its heading names, or null. */
    public @Nullable NamedCurrency currency(Cell cell) {
        NamedCurrency own =
                cell.type() == Cell.Type.TEXT ? NamedCurrency.in(cell.text().replaceAll("\\d", " ")) : cell.currency();
        return own == null ? currency : own;
    }

    private static Stream<NumberText> numbers(List<String> texts) {
        return texts.stream().flatMap(it -> NumberText.of(it).stream());
    }

    /** Whether the cell is a number, an amount or a percentage under either decimal sign. */
    public static boolean isNumber(Cell cell) {
        return cell.number() != null
                || NumberText.of(cell.text())
                        .filter(NumberText::isValid)
                        .flatMap(it -> it.powerOfTen(COMMON_UNITS))
                        .isPresent();
    }

    /** Whether the numbers look like the {@link LocalNotation}. */
    public boolean looksLocal() {
        return decimal.basis() == ColumnFormat.Basis.IRRELEVANT || decimal.value() == DecimalSign.COMMA;
    }

    public ColumnFormat<DecimalSign> decimal() {
        return decimal;
    }

    /**
     * The value, rounded half up to two decimals.
     *
     * @param unit the unit or currency of the result; empty if it is unknown
     */
    public Reading<BigDecimal> read(Cell cell, String unit) {
        Reading<BigDecimal> exact = inUnit(cell, unit);
        BigDecimal value = exact.value();
        return value == null || value.scale() <= DECIMALS
                ? exact
                : new Reading<>(
                        TypedNumberParser.plain(value.setScale(DECIMALS, RoundingMode.HALF_UP)),
                        null,
                        true,
                        exact.marked());
    }

    private Reading<BigDecimal> inUnit(Cell cell, String unit) {
        Reading<BigDecimal> reading = exact(cell, unit);
        BigDecimal value = reading.value();
        if (value == null) {
            return reading;
        }
        NamedCurrency given = currency(cell);
        NamedCurrency expected = NamedCurrency.in(unit);
        boolean namesItsOwn = given != null && given != currency;
        if ((given != null && expected != null && given != expected)
                || (!namesItsOwn && NamedCurrency.differ(statedCurrency, unit))) {
            return Reading.unread(cell, ValueError.OTHER_CURRENCY);
        }
        return zeros == null || hasOwnScale(cell)
                ? reading
                : Reading.of(
                        TypedNumberParser.plain(value.scaleByPowerOfTen(zeros - QuantityParser.scale(unit))),
                        reading.marked());
    }

    private static boolean hasOwnScale(Cell cell) {
        String words = cell.text().replaceAll("[-\\d.,]", "").strip();
        return cell.percent() || StatedUnit.ofCell(words).scale() != null;
    }

    private Reading<BigDecimal> exact(Cell cell, String unit) {
        BigDecimal stored = cell.number();
        if (stored != null) {
            return Reading.of(withoutNoise(stored), false);
        }
        return NumberText.of(cell.text())
                .map(it -> convert(cell, it, unit))
                .orElseGet(() -> Reading.unread(cell, ValueError.NOT_A_NUMBER));
    }

    private Reading<BigDecimal> convert(Cell cell, NumberText text, String unit) {
        Optional<BigDecimal> value = text.value(onlyThousands ? text.unusedSign() : decimal.value());
        if (value.isEmpty()) {
            return Reading.unread(cell, text.isValid() ? ValueError.OTHER_DECIMAL_SIGN : ValueError.NOT_A_NUMBER);
        }
        return text.powerOfTen(unit)
                .map(it -> Reading.of(
                        TypedNumberParser.plain(value.get().scaleByPowerOfTen(it)),
                        FootnoteMarks.isMarked(cell.text())))
                .orElseGet(() -> Reading.unread(cell, ValueError.OTHER_UNIT));
    }

    private static BigDecimal withoutNoise(BigDecimal stored) {
        int wholeDigits = stored.precision() - stored.scale();
        return TypedNumberParser.plain(stored.round(new MathContext(Math.max(SHOWN_DIGITS, wholeDigits + DECIMALS))));
    }
}
