package org.hito.briefing.brief;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import org.hito.briefing.brief.Brief.Line;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Formats the messages, dates and amounts of a voting brief (a council member's summary of a matter) in the reader's
 * language.
 */
@Component
public class BriefTexts {

    private static final List<String> LEVELS = List.of("LOW", "MEDIUM", "HIGH");

    private final MessageSource messages;
    private final DateFormatter dateFormatter;
    private final Amounts amounts;

    BriefTexts(MessageSource messages, DateFormatter dateFormatter, Amounts amounts) {
        this.messages = messages;
        this.dateFormatter = dateFormatter;
        this.amounts = amounts;
    }

    public String get(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    public String day(LocalDate day) {
        return dateFormatter.day(day);
    }

    public String number(@Nullable BigDecimal value) {
        return value == null ? "" : amounts.of(value);
    }

    String money(BigDecimal amount, String currency) {
        return amounts.of(amount, currency);
    }

    Brief.Bar bar(String label, BigDecimal amount, String currency) {
        return new Brief.Bar(label, amount.doubleValue(), money(amount, currency));
    }

    String pesos(@Nullable BigDecimal amount) {
        return amount == null ? "" : money(amount, "COP");
    }

    /** A value with its label, or an empty string if there is no value. */
    String labelled(String key, @Nullable String value) {
        return value == null || value.isEmpty() ? "" : get(key) + ": " + value;
    }

    /** Cuts a long text at a word boundary and marks the cut. */
    public static String shorten(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        int space = text.lastIndexOf(' ', length);
        return text.substring(0, space > 0 ? space : length) + " […]";
    }

    /** The risks that a form lists, the most serious first. */
    List<Line> risks(JsonNode rows) {
        return rows.valueStream()
                .sorted(Comparator.comparingInt(it -> -level(it, "likelihood") * level(it, "impact")))
                .map(it -> new Line(
                        "",
                        it.path("risk").asString(""),
                        get(
                                "brief.risk",
                                level(it, "likelihood"),
                                level(it, "impact"),
                                it.path("response").asString(""),
                                it.path("response").asString("").length())))
                .toList();
    }

    /** From 1 to 3, or 0 if a regional form uses another scale. */
    private static int level(JsonNode risk, String field) {
        return LEVELS.indexOf(risk.path(field).asString("")) + 1;
    }
}
