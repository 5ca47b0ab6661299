package org.hito.firms.event;

import java.time.LocalDate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Formats the details of a firm event in the user's language. */
@Component
class FirmEventTexts {
    private static final Pattern ENDED = Pattern.compile("[.!?…:]$");

    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    FirmEventTexts(DateFormatter dateFormatter, MessageSource messages) {
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    String days(FirmEvent it) {
        LocalDate last = it.lastDay();
        return it.firstDay().equals(last)
                ? dateFormatter.day(last)
                : text("encounter.days", dateFormatter.day(it.firstDay()), dateFormatter.day(last));
    }

    String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }

    /** Describes a change: the new and previous values, and the reason. */
    String describeChange(FirmEventChange it) {
        String answers = it.answers().stream()
                .map(answer -> text("encounter.answer-of." + answer.key()) + ": " + describeAnswer(answer))
                .collect(Collectors.joining("\n"));
        return answers + "\n" + it.grounds();
    }

    private String describeAnswer(FirmEventChange.ChangedAnswer answer) {
        String now = answer.after() == null ? "–" : dateFormatter.formatIfDate(answer.after());
        return answer.before() == null
                ? now
                : text("encounter.changed-from", now, dateFormatter.formatIfDate(answer.before()));
    }

    /** Adds a full stop to typed text that lacks one, so that another sentence can follow. */
    static String sentence(String typed) {
        String text = typed.strip();
        return ENDED.matcher(text).find() ? text : text + ".";
    }
}
