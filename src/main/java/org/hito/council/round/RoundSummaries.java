package org.hito.council.round;

import java.util.Locale;
import org.hito.council.rule.Outcome;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Sums up a round in a few words, for pages that link to it. The caller checks that the user may open the round. */
@Component
public class RoundSummaries {

    /**
     * @param status the constant whose badge stands for the outcome
     * @param tally null unless the round is decided, and for a member who may not read the matter
     * @param dispute null unless a counted vote is disputed
     */
    public record Summary(
            String status,
            String outcome,
            @Nullable String tally,
            @Nullable String dispute,
            String page) {}

    private final MessageSource messages;
    private final RoundAccess access;

    RoundSummaries(MessageSource messages, RoundAccess access) {
        this.access = access;
        this.messages = messages;
    }

    public Summary of(Round round) {
        Locale locale = LocaleContextHolder.getLocale();
        Outcome outcome = round.end().outcome();
        Dispute dispute = round.dispute();
        boolean counted = outcome != null
                && round.item().choice() == null
                && !round.secrecy().countIsSealed()
                && access.mayReadDocuments(round.item().id());
        return new Summary(
                outcome == null ? round.end().status().name() : outcome.name(),
                messages.getMessage(
                        outcome == null
                                ? round.end().label()
                                : "status." + outcome.badge(round.item().aboutRequest()),
                        null,
                        locale),
                counted ? round.tally().voteCountsForReader().in(messages, locale) : null,
                dispute == null ? null : dispute.sentence().in(messages, locale),
                "/rounds/" + round.id());
    }
}
