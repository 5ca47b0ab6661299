package org.hito.request;

import java.util.List;
import org.hito.council.round.AnonymousRemark;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.Dispute;
import org.hito.council.rule.Outcome;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * What belongs to the outcome of a request, as one user may read it.
 *
 * @param councilDecision of its last decided vote
 * @param reasons those of the review that refused last, or else of the approving reviews and the winning side of that vote,
 *     without their authors
 * @param otherRemarks the other reasons of that vote
 * @param byCouncil whether the outcome is that of the last vote
 * @param correctionUnseenBy for an approved request, the reviews that sent it back and never saw the correction
 */
public record RequestOutcome(
        @Nullable Outcome councilDecision,
        List<DecidedCondition> conditions,
        List<String> reasons,
        List<AnonymousRemark> otherRemarks,
        boolean byCouncil,
        List<String> correctionUnseenBy,
        boolean approved,
        @Nullable Dispute dispute) {

    /** An approval with conditions says so. */
    String label(String endEvent, MessageSource messages) {
        return approved && !conditions.isEmpty()
                ? messages.getMessage(
                        "requests.with-conditions", new Object[] {endEvent}, LocaleContextHolder.getLocale())
                : endEvent;
    }
}
