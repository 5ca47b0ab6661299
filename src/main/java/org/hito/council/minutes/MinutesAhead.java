package org.hito.council.minutes;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Explains in advance what must happen before a session can vote on minutes. Templates use it as {@code @minutesAhead}. */
@Component("minutesAhead")
public class MinutesAhead {

    /** @param path the URL of the draft with its comments */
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

    /** Returns null if the matter is not about minutes, or if they are ready for a vote. */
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
