package org.hito.request;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hito.council.round.AnonymousRemark;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.Dispute;
import org.hito.council.round.Remark;
import org.hito.council.round.Round;
import org.hito.council.rule.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * What the council decided in one vote on a request. It names no member.
 *
 * @param reasons those of the side that won, in alphabetical order
 * @param otherRemarks those of dissenting votes, abstentions and secret ballots
 */
public record CouncilAnswer(
        Outcome outcome,
        Instant at,
        List<DecidedCondition> conditions,
        List<String> reasons,
        List<AnonymousRemark> otherRemarks,
        @Nullable Dispute dispute) {

    /** Empty until the council has decided. */
    static Optional<CouncilAnswer> of(Round round, List<DecidedCondition> conditions) {
        Outcome outcome = round.end().outcome();
        Instant at = round.end().at();
        List<AnonymousRemark> all = AnonymousRemark.of(round);
        List<String> reasons = all.stream()
                .filter(it -> it.side() == Remark.Side.PREVAILING)
                .map(AnonymousRemark::text)
                .toList();
        List<AnonymousRemark> others = all.subList(reasons.size(), all.size());
        return outcome == null || at == null
                ? Optional.empty()
                : Optional.of(new CouncilAnswer(outcome, at, conditions, reasons, others, round.dispute()));
    }

    boolean refuses() {
        return outcome == Outcome.RETURNED || outcome == Outcome.REJECTED;
    }
}
