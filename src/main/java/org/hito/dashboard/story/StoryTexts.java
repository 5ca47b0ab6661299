package org.hito.dashboard.story;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.text.Excerpts;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** The sentences of a story, in the user's language. */
@Component
class StoryTexts {

    /** In characters. The record has the whole text. */
    private static final int QUOTED = 220;

    private final MessageSource messages;
    private final Amounts amounts;

    StoryTexts(MessageSource messages, Amounts amounts) {
        this.messages = messages;
        this.amounts = amounts;
    }

    String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    /** Empty if a value of the key is missing, for example because retention has erased it. */
    Optional<String> find(String key, Object... arguments) {
        return Optional.ofNullable(messages.getMessage(key, arguments, null, LocaleContextHolder.getLocale()));
    }

    /** A sentence that quotes what somebody wrote. There is none for an empty text. */
    Stream<String> quote(String key, String written) {
        return written.isBlank()
                ? Stream.empty()
                : Stream.of(text(
                        key,
                        Excerpts.wholeWordsWithin(
                                written.strip().replaceAll("\\s*\\R\\s*", " · ").replaceAll("\\s+", " "), QUOTED)));
    }

    String amount(BigDecimal amount, String currency) {
        return amounts.of(amount, currency);
    }
}
