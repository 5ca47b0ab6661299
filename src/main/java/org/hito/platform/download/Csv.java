package org.hito.platform.download;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Writes CSV lines (RFC 4180), escaping cells that a spreadsheet would treat as formulas. */
public final class Csv {

    /** Text that already starts with the escaping apostrophe gets another, so that it is read back unchanged. */
    private static final Pattern FORMULA = Pattern.compile("'*[=+\\-@\\t\\r]");

    private static final DateTimeFormatter EXCEL_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private Csv() {}

    public static String line(@Nullable Object... cells) {
        return Arrays.stream(cells).map(Csv::cell).collect(Collectors.joining(",")) + "\r\n";
    }

    /**
     * A line of the file that the current request downloads. Links on pages add {@code excel=true}. In Spanish, that selects what
     * Excel expects there: semicolons, decimal commas, and times without an offset.
     */
    public static String downloadLine(@Nullable Object... cells) {
        boolean spanishExcel = RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                && "true".equals(current.getRequest().getParameter("excel"))
                && LocaleContextHolder.getLocale().getLanguage().equals("es");
        return spanishExcel ? spanishLine(cells) : line(cells);
    }

    static String spanishLine(@Nullable Object... cells) {
        return Arrays.stream(cells).map(Csv::spanishCell).collect(Collectors.joining(";")) + "\r\n";
    }

    private static String spanishCell(@Nullable Object value) {
        if (value instanceof Number number) {
            return new BigDecimal(number.toString()).toPlainString().replace('.', ',');
        }
        return cell(value instanceof OffsetDateTime time ? EXCEL_TIME.format(time) : value);
    }

    /** Returns the original value of a cell, without the apostrophe that escapes a formula. */
    public static String value(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
    }

    private static String cell(@Nullable Object value) {
        String text = value == null ? "" : String.valueOf(value);
        boolean marked = FORMULA.matcher(text).lookingAt() && !(value instanceof Number);
        return "\"" + (marked ? "'" : "") + text.replace("\"", "\"\"") + "\"";
    }
}
