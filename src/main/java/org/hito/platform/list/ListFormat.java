package org.hito.platform.list;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.download.ListExport;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Formats the values of a list in the language of the current request. */
@Component
class ListFormat {

    private static final int MAX_DECIMALS = 6;

    private final MessageSource messages;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;

    ListFormat(MessageSource messages, Amounts amounts, DateFormatter dateFormatter) {
        this.messages = messages;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
    }

    String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    String text(Object value) {
        if (value instanceof LocalDate day) {
            return dateFormatter.day(day);
        }
        if (value instanceof Instant time) {
            return dateFormatter.moment(time);
        }
        if (value instanceof Number number) {
            NumberFormat format = NumberFormat.getNumberInstance(LocaleContextHolder.getLocale());
            format.setMaximumFractionDigits(MAX_DECIMALS);
            return format.format(number);
        }
        return ListExport.translate(value, messages, LocaleContextHolder.getLocale());
    }

    /** @param currency an empty string for a plain number */
    String amount(BigDecimal amount, String currency) {
        return currency.isEmpty() ? text(amount) : amounts.of(amount, currency);
    }

    /** An empty string for an absent value. */
    <T> String cell(Column<T> column, T row) {
        Object value = column.shown(row);
        if (value == null) {
            return column.absent == null ? "" : message(column.absent);
        }
        return value instanceof BigDecimal amount ? amount(amount, column.currency.apply(row)) : text(value);
    }
}
