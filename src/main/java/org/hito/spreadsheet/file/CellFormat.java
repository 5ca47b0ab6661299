package org.hito.spreadsheet.file;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.DateUtil;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.NamedCurrency;
import org.jspecify.annotations.Nullable;

/**
 * The meaning that a cell's number format gives its value. The number of decimals shown is ignored.
 *
 * @param digits the length to which whole numbers are padded with zeros
 * @param scaled whether trailing commas show the number in thousands or millions
 * @param currency the currency that the format names, or null
 */
record CellFormat(
        Kind kind, int digits, boolean scaled, @Nullable NamedCurrency currency) {

    static final CellFormat GENERAL = new CellFormat(Kind.NUMBER);
    static final int LONGEST_NUMBER = 100;

    private static final int LONGEST_CODE = 255;
    private static final int LAST_DAY = 2_957_003;
    private static final MathContext EXCEL_PRECISION = new MathContext(15);
    private static final Cell OUT_OF_RANGE = Cell.of("#NUM!");

    /** Quoted and escaped text, padding, colours, conditions, currencies and keywords. */
    private static final Pattern LITERAL =
            Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+])[^]]*]|general|standard|estándar|am/pm");

    private static final Pattern DIGIT_PLACEHOLDER = Pattern.compile(".*(#|(?<![.0])0).*");

    enum Kind {
        NUMBER,
        PERCENT,
        /** The percent sign is only text, so the number is not multiplied by 100. */
        PERCENT_SIGN,
        DATE,
        MONTH,
        YEAR,
        TIME
    }

    CellFormat(Kind kind) {
        this(kind, 0, false, null);
    }

    /** @param custom the formats that the workbook defines, by id */
    static CellFormat of(int id, Map<Integer, CellFormat> custom) {
        CellFormat defined = custom.get(id);
        if (defined != null) {
            return defined;
        }
        String code = BuiltinFormats.getBuiltinFormat(id);
        return code == null || code.startsWith("reserved") ? GENERAL : of(code);
    }

    static CellFormat of(String code) {
        String lower = code.substring(0, Math.min(code.length(), LONGEST_CODE)).toLowerCase(Locale.ROOT);
        String symbols = Stream.of(LITERAL.matcher(lower).replaceAll("").split(";"))
                .filter(it -> !it.isBlank())
                .findFirst()
                .orElse("");
        return new CellFormat(
                kind(symbols, lower.replace("_%", "").contains("%")),
                symbols.matches("0+") ? symbols.length() : 0,
                symbols.matches(".*[0#?],+(?![0#?,]).*"),
                NamedCurrency.in(lower.replaceAll("[\\\\\"]|_.", "").replaceAll("[#0]", " ")));
    }

    private static Kind kind(String symbols, boolean percentSign) {
        if (percentSign) {
            return symbols.contains("%") ? Kind.PERCENT : Kind.PERCENT_SIGN;
        }
        if (DIGIT_PLACEHOLDER.matcher(symbols).matches()) {
            return Kind.NUMBER;
        }
        if (symbols.contains("d")) {
            return Kind.DATE;
        }
        if (symbols.contains("h") || symbols.contains("s")) {
            return Kind.TIME;
        }
        if (symbols.contains("m")) {
            return Kind.MONTH;
        }
        return symbols.contains("y") ? Kind.YEAR : Kind.NUMBER;
    }

    /** @param from1904 whether the workbook counts days from 1904 instead of 1900 */
    Cell cell(BigDecimal stored, boolean from1904) {
        if (Math.abs((long) stored.scale()) > LONGEST_NUMBER) {
            return OUT_OF_RANGE;
        }
        // removes binary noise, as in 1.0049999999999999, but never the cents of a large amount
        BigDecimal rounded = stored.round(EXCEL_PRECISION);
        BigDecimal number = rounded.scale() > 2 ? rounded : stored;
        return switch (kind) {
            case NUMBER ->
                currency != null
                        ? Cell.ofAmount(number, currency)
                        : new Cell(
                                padded(Cell.of(number).text()),
                                from1904 ? Cell.Type.NUMBER_1904 : Cell.Type.NUMBER,
                                false);
            case PERCENT -> Cell.ofPercent(number.movePointRight(2));
            case PERCENT_SIGN -> Cell.ofPercent(number);
            case DATE, MONTH, YEAR, TIME -> moment(number.doubleValue(), from1904);
        };
    }

    /** Strict OOXML and OpenDocument store dates in ISO 8601. A time without a date stays text. */
    Cell isoDate(String value) {
        return value.indexOf('-') == 4 ? cell(LocalDate.parse(value.substring(0, 10))) : Cell.of(value);
    }

    /** Spreadsheets store a month or a year as its first day. Any other day was typed in full, and is kept. */
    private Cell cell(LocalDate date) {
        if (kind == Kind.YEAR && date.getDayOfYear() == 1) {
            return Cell.of(BigDecimal.valueOf(date.getYear()));
        }
        return kind == Kind.MONTH && date.getDayOfMonth() == 1 ? Cell.of(YearMonth.from(date)) : Cell.of(date);
    }

    private Cell moment(double days, boolean from1904) {
        if (days < 0 || days > LAST_DAY) {
            return OUT_OF_RANGE;
        }
        if (kind == Kind.TIME) {
            long minutes = Math.round(days * 24 * 60);
            return Cell.of(String.format(Locale.ROOT, "%d:%02d", minutes / 60, minutes % 60));
        }
        return cell(DateUtil.getLocalDateTime(days, from1904).toLocalDate());
    }

    private String padded(String text) {
        return text.length() < digits && text.chars().allMatch(Character::isDigit)
                ? "0".repeat(digits - text.length()) + text
                : text;
    }
}
