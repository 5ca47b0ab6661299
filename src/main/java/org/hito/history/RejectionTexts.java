package org.hito.history;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Rebuilds the error message that a user saw when a logged request was rejected. Their input is not logged, so it appears as
 * an ellipsis.
 */
@Component
class RejectionTexts {

    private static final Pattern TYPED = Pattern.compile("\\{\\d[^{}]*}");
    private static final String OPEN = "…";

    private final MessageSource messages;

    RejectionTexts(MessageSource messages) {
        this.messages = messages;
    }

    /**
     * @param refused the logged data: {@code detail} is a message key or names form fields; {@code problem} is its type;
     *     {@code figures} are the message's arguments, which older entries lack; a summary has a {@code count}
     */
    String describe(Map<String, @Nullable Object> refused) {
        String reason = reason(refused);
        return refused.get("count") instanceof Number count
                ? reason + " " + filled("problem.refusals-summarised", count)
                : reason;
    }

    private String reason(Map<String, @Nullable Object> refused) {
        Object detail = refused.get("detail");
        Object type = refused.get("problem");
        String message = refused.get("figures") instanceof List<?> figures
                ? filled("" + detail, figures.toArray())
                : text("" + detail);
        // a title is clearer than a sentence with gaps, except for errors about the input
        boolean gaps = message.contains(OPEN) && !("" + detail).startsWith("form.error.") && !"bad-input".equals(type);
        return Stream.of(gaps ? "" : message, text("problem.title." + type), message)
                .filter(it -> !it.isEmpty())
                .findFirst()
                .or(() -> Stream.of("problem." + detail, "problem." + type, "problem.title.403")
                        .map(this::text)
                        .filter(it -> !it.isEmpty())
                        .findFirst())
                .orElse("");
    }

    private String filled(String key, Object... figures) {
        return String.valueOf(messages.getMessage(key, figures, "", LocaleContextHolder.getLocale()));
    }

    /** Describes a type of rejection by its title or its message. */
    String ofType(String type) {
        return describe(Map.of("problem", type, "detail", ""));
    }

    /** Returns a message with its placeholders replaced by an ellipsis; empty if there is none. */
    String text(String key) {
        String text = String.valueOf(messages.getMessage(key, null, "", LocaleContextHolder.getLocale()));
        String open = TYPED.matcher(text).replaceAll(OPEN);
        // messages with placeholders double their apostrophes
        return open.equals(text) ? text : TYPED.matcher(open).replaceAll(OPEN).replace("''", "'");
    }
}
