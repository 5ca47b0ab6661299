package org.hito.platform.web;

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
 * Sentences of {@code i18n} with named placeholders, as history and notices use them: {@code {name}}. The constant of an
 * enumeration is said by its own text: {@code {vote}} of {@code APPROVE} by {@code Vote.APPROVE}, and days and
 * moments as people write them.
 */
@Component("phrases")
public class Phrases {

    private static final Pattern PLACEHOLDER = Pattern.compile("( ?)\\{([A-Za-z][A-Za-z0-9.]*)}(\\.(?=\\s|$))?");

    /** After these no full stop follows. */
    private static final Pattern ENDED = Pattern.compile("(?s).*[.?!…]");

    /** The name of a constant, or the code of a milestone. */
    private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z_]*|M[1-4]");

    /** As records keep them: digits without points, and the currency. */
    private static final Pattern AMOUNT = Pattern.compile("(\\d+(?:\\.\\d+)?) ([A-Z]{3})");

    private static final Amounts AMOUNTS = new Amounts();

    private final MessageSource messages;
    private final Moments moments;

    Phrases(MessageSource messages, Moments moments) {
        this.messages = messages;
        this.moments = moments;
    }

    /**
     * The sentence in the reader's language; the key itself where there is none. What is not known is left out, with the
     * space before it.
     */
    public String say(String key, Map<String, ? extends @Nullable Object> values) {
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

    /** Constants in words, one after the other: "propuso, ajustó y formuló". */
    public String and(String keys, List<? extends Enum<?>> constants) {
        List<String> words =
                constants.stream().map(it -> say(keys + it.name(), Map.of())).toList();
        int last = words.size() - 1;
        return last < 1
                ? String.join("", words)
                : String.valueOf(messages.getMessage(
                        "platform.and",
                        new Object[] {String.join(", ", words.subList(0, last)), words.get(last)},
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
        String told = String.valueOf(value);
        Matcher amount = AMOUNT.matcher(told);
        return amount.matches()
                ? AMOUNTS.of(new BigDecimal(amount.group(1)), amount.group(2))
                : String.valueOf(moments.said(told));
    }
}
