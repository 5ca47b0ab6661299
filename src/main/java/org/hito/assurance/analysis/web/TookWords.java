package org.hito.assurance.analysis.web;

import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Formats a duration in days, or in hours if it is short. */
@Component("took")
class TookWords {

    private static final long HOURS_UP_TO = 48;

    private final MessageSource messages;

    TookWords(MessageSource messages) {
        this.messages = messages;
    }

    /** "12 días" */
    public String said(@Nullable Duration took) {
        return took == null ? "–" : say("analysis.took.", took);
    }

    /** The short form for diagrams: "12 d · 2 esperan". */
    String onPicture(@Nullable Duration took, int waiting) {
        return Stream.of(
                        took == null ? "" : say("analysis.took.brief.", took),
                        waiting == 0 ? "" : say("analysis.took.brief.waiting", waiting))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private String say(String key, Duration took) {
        long hours = Math.round(took.toMinutes() / 60.0);
        return hours == 0
                ? say(key + "none", 0)
                : hours < HOURS_UP_TO ? say(key + "hours", hours) : say(key + "days", Math.round(hours / 24.0));
    }

    private String say(String key, long number) {
        return messages.getMessage(key, new Object[] {number}, LocaleContextHolder.getLocale());
    }
}
