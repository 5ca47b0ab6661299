package org.hito.spreadsheet.table;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import org.jspecify.annotations.Nullable;

/**
 * One cell. Workbooks store numbers and dates as such, so those do not depend on a locale. Every cell of a CSV file is text.
 *
 * @param text for other types than text, the exact value in the notation of its {@link Type}
 * @param copy whether the value was filled in from the first cell of a merged range
 */
public record Cell(String text, Type type, boolean copy) {

    public static final Cell EMPTY = of("");

    public enum Type {
        TEXT,
        /** {@code -1234.567}, with leading zeros if the format shows them. */
        NUMBER,
        /** A number in a workbook that counts days from 1904. That matters if it is a date that has lost its format. */
        NUMBER_1904,
        /** A number whose format names pesos. The same follows for dollars and euros. */
        COP,
        USD,
        EUR,
        /** {@code 12.5%} */
        PERCENT,
        /** {@code 2026-09-30} */
        DATE,
        /** {@code 2026-09} */
        MONTH
    }

    public static Cell of(String text) {
        return new Cell(text.strip(), Type.TEXT, false);
    }

    public static Cell of(BigDecimal number) {
        return new Cell(number.stripTrailingZeros().toPlainString(), Type.NUMBER, false);
    }

    public static Cell of(LocalDate date) {
        return new Cell(date.toString(), Type.DATE, false);
    }

    public static Cell of(YearMonth month) {
        return new Cell(month.toString(), Type.MONTH, false);
    }

    public static Cell ofAmount(BigDecimal amount, NamedCurrency currency) {
        return new Cell(of(amount).text, Type.valueOf(currency.name()), false);
    }

    /** @param shown 12.5 for 12.5 % */
    public static Cell ofPercent(BigDecimal shown) {
        return new Cell(of(shown).text + "%", Type.PERCENT, false);
    }

    /** The unrounded number, if the workbook stores one. For a cell shown as 12.5 % it is 12.5. */
    public @Nullable BigDecimal number() {
        return type == Type.NUMBER || type == Type.NUMBER_1904 || currency() != null || percent()
                ? new BigDecimal(text.replace("%", ""))
                : null;
    }

    /** The date, if the workbook stores one. For a month it is the last day. */
    public @Nullable LocalDate date() {
        return switch (type) {
            case DATE -> LocalDate.parse(text);
            case MONTH -> YearMonth.parse(text).atEndOfMonth();
            default -> null;
        };
    }

    /** The currency that the format of a number names, or null. */
    public @Nullable NamedCurrency currency() {
        return type == Type.COP || type == Type.USD || type == Type.EUR ? NamedCurrency.valueOf(type.name()) : null;
    }

    public boolean percent() {
        return type == Type.PERCENT;
    }

    public boolean blank() {
        return text.isEmpty();
    }

    public Cell asCopy() {
        return blank() ? this : new Cell(text, type, true);
    }
}
