package org.hito.council.session.proceedings;

import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Redirect;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Outcome;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Writes the flash message after a count: the outcome and the tally. */
@Component
class ResultNotice {

    private final RoundList rounds;

    private final MessageSource texts;

    ResultNotice(RoundList rounds, MessageSource texts) {
        this.rounds = rounds;

        this.texts = texts;
    }

    Redirect of(UUID counted, Redirect standard) {
        Round round = rounds.get(counted);
        Locale locale = LocaleContextHolder.getLocale();
        String text = round.explanation().forReader(round.secrecy().countIsSealed()).stream()
                .map(it -> it.in(texts, locale))
                .collect(Collectors.joining(" "));
        Outcome outcome = round.end().outcome();
        boolean approved = outcome == Outcome.APPROVED || outcome == Outcome.APPROVED_WITH_CONDITIONS;
        return standard.notice(text, approved ? "good" : "warm");
    }
}
