package org.hito.history;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Why somebody was refused something, in the words that they read. What they had typed is not on record and is left open. */
@Component
class RefusalWords {

    private static final Pattern TYPED = Pattern.compile("\\{\\d[^{}]*}");
    private static final String OPEN = "…";

    private final MessageSource messages;

    RefusalWords(MessageSource messages) {
        this.messages = messages;
    }

    /**
     * @param refused {@code detail} as it was recorded, which is the key of a sentence, or names fields of a form; and {@code
     *     problem}, its type; {@code figures} fill its places, which earlier entries leave open; a summary has a {@code count}
     */
    String said(Map<String, @Nullable Object> refused) {
        String reason = reason(refused);
        return refused.get("count") instanceof Number count
                ? reason + " " + filled("problem.refusals-summarised", count)
                : reason;
    }

    private String reason(Map<String, @Nullable Object> refused) {
        Object detail = refused.get("detail");
        Object type = refused.get("problem");
        String said = refused.get("figures") instanceof List<?> figures
                ? filled("" + detail, figures.toArray())
                : text("" + detail);
        // a title says more than a sentence with gaps, but for rules that refused what was typed well
        boolean gaps = said.contains(OPEN) && !("" + detail).startsWith("form.error.") && !"bad-input".equals(type);
        return Stream.of(gaps ? "" : said, text("problem.title." + type), said)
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

    /** A kind of refusal alone, by its title, or by what is said for it. */
    String ofType(String type) {
        return said(Map.of("problem", type, "detail", ""));
    }

    /** A text of the product with its gaps open; nothing where there is none. */
    String text(String key) {
        String text = String.valueOf(messages.getMessage(key, null, "", LocaleContextHolder.getLocale()));
        String open = TYPED.matcher(text).replaceAll(OPEN);
        // what has places to fill writes its apostrophes twice
        return open.equals(text) ? text : TYPED.matcher(open).replaceAll(OPEN).replace("''", "'");
    }
}
