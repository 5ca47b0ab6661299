package org.hito.council.body.web;

import java.io.Serializable;
import java.time.LocalDate;
import org.hito.council.rule.BallotsShown;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.QuorumBy;
import org.hito.council.rule.RulePack;
import org.hito.council.rule.ThresholdBase;
import org.hito.council.rule.VoteRequirement;
import org.hito.council.rule.WaivedBy;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;

/**
 * The form input for a council's voting rule. An omitted required setting takes the value of the chosen preset
 * ({@code pack}), an omitted optional limit is switched off, and an unticked checkbox means false.
 *
 * @param from the effective date; today if omitted
 */
record RuleInput(
        @Nullable String pack,
        @Nullable String quorum,
        @Nullable QuorumBy quorumBy,
        @Nullable Boolean writtenByAll,
        @Nullable String secondCallQuorum,
        @Nullable String threshold,
        @Nullable ThresholdBase thresholdOf,
        @Nullable Integer minimumApprovals,
        @Nullable Integer maximumRejections,
        @Nullable Boolean tieBreakByChair,
        @Nullable Boolean substitutes,
        @Nullable BallotsShown ballotsShown,
        @Nullable Integer workingDaysOpen,
        @Nullable Integer noticeDays,
        @Nullable Boolean shortNotice,
        @Nullable WaivedBy conditionsBy,
        @Nullable Boolean choicesInWriting,
        @Nullable Boolean secretBallot,
        @Nullable Boolean waitForAllPresent,

        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate from)
        implements Serializable {

    CouncilRule rule() {
        RulePack base = pack == null
                ? RulePack.SIMPLE
                : RulePack.find(pack).orElseThrow(() -> new BadInput("problem.rule-invalid"));
        CouncilRule own = base.rule();
        try {
            return new CouncilRule(
                    base.id(),
                    measure(quorum, own.quorum()),
                    quorumBy == null ? own.quorumBy() : quorumBy,
                    Boolean.TRUE.equals(writtenByAll),
                    secondCallQuorum == null || secondCallQuorum.isBlank()
                            ? null
                            : VoteRequirement.of(secondCallQuorum),
                    measure(threshold, own.threshold()),
                    thresholdOf == null ? own.thresholdOf() : thresholdOf,
                    minimumApprovals == null ? 0 : minimumApprovals,
                    maximumRejections,
                    Boolean.TRUE.equals(tieBreakByChair),
                    Boolean.TRUE.equals(substitutes),
                    ballotsShown == null ? own.ballotsShown() : ballotsShown,
                    workingDaysOpen == null ? own.workingDaysOpen() : workingDaysOpen,
                    noticeDays == null ? own.noticeDays() : noticeDays,
                    Boolean.TRUE.equals(shortNotice),
                    conditionsBy == null ? own.conditionsBy() : conditionsBy,
                    Boolean.TRUE.equals(choicesInWriting),
                    Boolean.TRUE.equals(secretBallot),
                    Boolean.TRUE.equals(waitForAllPresent));
        } catch (IllegalArgumentException e) {
            throw new BadInput("problem.rule-invalid");
        }
    }

    private static VoteRequirement measure(@Nullable String typed, VoteRequirement otherwise) {
        return typed == null || typed.isBlank() ? otherwise : VoteRequirement.of(typed);
    }
}
