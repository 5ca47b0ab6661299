package org.hito.spreadsheet.value;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Locale;
import org.hito.form.typed.TypedNumberParser;

/** Prints numbers and dates so that they cannot be misread, whatever conventions the reader is used to. */
public final class ValueText {

    private static final int GROUP_SIZE = 3;

    private ValueText() {}

    /** Spaces separate thousands, and a decimal sign is never followed by exactly three digits: {@code 6 164}, {@code 6,16}. */
    public static String number(BigDecimal number, Locale locale) {
        DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(locale);
        symbols.setGroupingSeparator('\u00a0');
        DecimalFormat format = new DecimalFormat("#,##0", symbols);
        int decimals = TypedNumberParser.plain(number).scale();
        format.setMinimumFractionDigits(decimals == GROUP_SIZE ? decimals + 1 : decimals);
        return format.format(number);
    }

    /** The month is spelled out. */
    public static String date(LocalDate date, Locale locale) {
        return DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG)
                .withLocale(locale)
                .format(date);
    }
}
