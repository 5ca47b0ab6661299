package org.hito.council.session.proceedings;

import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Redirect;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.RuleMessage;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Writes the flash message after a count: the outcome, the tally, and the conditions if the user may read them. */
@Component
class ResultNotice {

    private final RoundList rounds;
    private final RoundAccess access;
    private final MessageSource texts;

    ResultNotice(RoundList rounds, RoundAccess access, MessageSource texts) {
        this.rounds = rounds;
        this.access = access;
        this.texts = texts;
    }

    Redirect of(UUID counted, Redirect standard) {
        Round round = rounds.get(counted);
        Locale locale = LocaleContextHolder.getLocale();
        Stream<RuleMessage> conditions = access.mayReadDocuments(round.item().id())
                ? round.conditions().stream().map(it -> RuleMessage.of("council.session.counted.condition", it.text()))
                : Stream.empty();
        String text = Stream.concat(round.explanation().sentences().stream(), conditions)
                .map(it -> it.in(texts, locale))
                .collect(Collectors.joining(" "));
        Outcome outcome = round.end().outcome();
        boolean approved = outcome == Outcome.APPROVED || outcome == Outcome.APPROVED_WITH_CONDITIONS;
        return standard.notice(text, approved ? "good" : "warm");
    }
}
