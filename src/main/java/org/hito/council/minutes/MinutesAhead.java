package org.hito.council.minutes;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** What has to happen before a session can vote on its minutes, told long before; for pages as {@code @minutesAhead}. */
@Component("minutesAhead")
public class MinutesAhead {

    /** @param path the draft with its comments */
    public record Awaited(String sentence, String path) {}

    private final MinutesPoints points;
    private final MinutesList minutes;
    private final DraftDesk drafts;
    private final MessageSource texts;

    MinutesAhead(MinutesPoints points, MinutesList minutes, DraftDesk drafts, MessageSource texts) {
        this.points = points;
        this.minutes = minutes;
        this.drafts = drafts;
        this.texts = texts;
    }

    /** Null for items that ask for something else, and for minutes that can be voted on. */
    public @Nullable Awaited of(UUID item) {
        return points.minutes(item)
                .flatMap(minutes::find)
                .flatMap(it -> drafts.heard(it, true)
                        .denial()
                        .map(why -> new Awaited(
                                texts.getMessage(why.messageKey(), why.args(), LocaleContextHolder.getLocale()),
                                "/minutes/" + it.id() + "/draft")))
                .orElse(null);
    }
}
