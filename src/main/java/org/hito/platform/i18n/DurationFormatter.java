package org.hito.platform.i18n;

import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Formats a duration in days, or in hours if it is short. */
@Component
public class DurationFormatter {

    private static final long HOURS_UP_TO = 48;

    private final MessageSource messages;

    DurationFormatter(MessageSource messages) {
        this.messages = messages;
    }

    /** "12 días" */
    public String format(@Nullable Duration took) {
        return took == null ? "–" : message("analysis.took.", took);
    }

    /** The short form for diagrams: "12 d · 2 esperan". */
    public String diagramLabel(@Nullable Duration took, int waiting) {
        return Stream.of(
                        took == null ? "" : message("analysis.took.brief.", took),
                        waiting == 0 ? "" : message("analysis.took.brief.waiting", waiting))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private String message(String key, Duration took) {
        long hours = Math.round(took.toMinutes() / 60.0);
        return hours == 0
                ? message(key + "none", 0)
                : hours < HOURS_UP_TO ? message(key + "hours", hours) : message(key + "days", Math.round(hours / 24.0));
    }

    private String message(String key, long number) {
        return messages.getMessage(key, new Object[] {number}, LocaleContextHolder.getLocale());
    }
}
