package org.hito.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Looks up the display labels of an audit entry's fields. The message keys start with {@code entry.data}, or with
 * {@code entry.technical} for fields that matter only for verifying the log.
 */
@Component
class EntryLabels {

    /** @param technical whether the field matters only for verifying the log */
    public record Label(String words, boolean technical) {}

    /** One segment of a key, with its optional row index. */
    private static final Pattern PART = Pattern.compile("([^.\\[]+)(?:\\[(\\d+)])?");

    private final MessageSource messages;

    EntryLabels(MessageSource messages) {
        this.messages = messages;
    }

    /** @param key a dotted path such as {@code conditions[2].due}; a segment without a label is shown as it is */
    public Label of(String key) {
        return of("", key);
    }

    /** @param event may override a label, for itself or for its whole kind: {@code entry.data.finding.text} */
    public Label of(String event, String key) {
        List<String> parts = new ArrayList<>();
        boolean technical = false;
        Matcher part = PART.matcher(key);
        while (part.find()) {
            String plain = plain(event, part.group(1));
            technical |= plain == null;
            String name = plain == null ? checked(event, part.group(1)) : plain;
            parts.add(part.group(2) == null ? name : name + " " + part.group(2));
        }
        return new Label(String.join(" · ", parts), technical);
    }

    private @Nullable String plain(String event, String part) {
        return named("entry.data.", event, part);
    }

    private @Nullable String named(String kind, String event, String part) {
        return Stream.of(event + ".", event.replaceFirst("\\..*", "") + ".", "")
                .flatMap(it -> Stream.ofNullable(text(kind + it + part)))
                .findFirst()
                .orElse(null);
    }

    private String checked(String event, String part) {
        return Objects.requireNonNullElseGet(
                named("entry.technical.", event, part), () -> Objects.requireNonNullElse(text("status." + part), part));
    }

    private @Nullable String text(String key) {
        return messages.getMessage(key, null, null, LocaleContextHolder.getLocale());
    }
}
