package org.hito.platform.i18n;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Formats {@code i18n} messages with named placeholders such as {@code {name}}, for history and notifications. An enum
 * constant is replaced by its label: {@code {vote}} with the value {@code APPROVE} uses {@code Vote.APPROVE}. Dates and
 * times are formatted for display.
 */
@Component("messageFormatter")
public class MessageFormatter {

    private static final Pattern PLACEHOLDER = Pattern.compile("( ?)\\{([A-Za-z][A-Za-z0-9.]*)}(\\.(?=\\s|$))?");

    /** Matches text that already ends in punctuation, and so needs no full stop. */
    private static final Pattern ENDED = Pattern.compile("(?s).*[.?!…]");

    /** The name of a constant, or the code of a milestone. */
    private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z_]*|M[1-4]");

    /** An amount as records store it: digits without grouping, then the currency. */
    private static final Pattern AMOUNT = Pattern.compile("(\\d+(?:\\.\\d+)?) ([A-Z]{3})");

    private static final Amounts AMOUNTS = new Amounts();

    private final MessageSource messages;
    private final DateFormatter dateFormatter;

    MessageFormatter(MessageSource messages, DateFormatter dateFormatter) {
        this.messages = messages;
        this.dateFormatter = dateFormatter;
    }

    /**
     * Returns the message in the user's language, or the key if there is none. A placeholder without a value is omitted,
     * with the space before it.
     */
    public String format(String key, Map<String, ? extends @Nullable Object> values) {
        String sentence = messages.getMessage(key, null, key, LocaleContextHolder.getLocale());
        Matcher matcher = PLACEHOLDER.matcher(String.valueOf(sentence));
        return matcher.replaceAll(found -> {
            String text = text(found.group(2), values.get(found.group(2)));
            String stop = found.group(3) == null || ENDED.matcher(text).matches() ? "" : ".";
            return text.isEmpty()
                    ? Objects.requireNonNullElse(found.group(3), "")
                    : Matcher.quoteReplacement(found.group(1) + text + stop);
        });
    }

    /** Joins the labels of the constants into a list: "propuso, ajustó y formuló". */
    public String and(String keys, List<? extends Enum<?>> constants) {
        List<String> labels =
                constants.stream().map(it -> format(keys + it.name(), Map.of())).toList();
        int last = labels.size() - 1;
        return last < 1
                ? String.join("", labels)
                : String.valueOf(messages.getMessage(
                        "platform.and",
                        new Object[] {String.join(", ", labels.subList(0, last)), labels.get(last)},
                        LocaleContextHolder.getLocale()));
    }

    private String text(String name, @Nullable Object value) {
        if (value instanceof Map<?, ?> change && change.containsKey("after")) {
            return text(name, change.get("after"));
        }
        if (value instanceof String constant && CONSTANT.matcher(constant).matches()) {
            String type = Character.toUpperCase(name.charAt(0)) + name.substring(1);
            return String.valueOf(
                    messages.getMessage(type + "." + constant, null, constant, LocaleContextHolder.getLocale()));
        }
        if (value == null) {
            return "";
        }
        String raw = String.valueOf(value);
        Matcher amount = AMOUNT.matcher(raw);
        return amount.matches()
                ? AMOUNTS.of(new BigDecimal(amount.group(1)), amount.group(2))
                : String.valueOf(dateFormatter.formatIfDate(raw));
    }
}
