package org.hito.council.rule;

import org.jspecify.annotations.Nullable;

/** Test rules: the preset <i>simple</i> with one setting changed. */
public final class Rules {

    private Rules() {}

    public static CouncilRule withSubstitutes() {
        return rule(null, true, BallotsShown.COUNT_AT_ONCE);
    }

    public static CouncilRule shown(BallotsShown shown) {
        return rule(null, false, shown);
    }

    public static CouncilRule secondCall(VoteRequirement quorum) {
        return rule(quorum, false, BallotsShown.COUNT_AT_ONCE);
    }

    public static CouncilRule conditionsBy(WaivedBy by) {
        return CouncilRule.of(
                null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, by, null,
                null, false);
    }

    /** The chair may convene a session with a shorter notice period. */
    public static CouncilRule shortNotice() {
        return CouncilRule.of(
                null, null, null, null, null, null, null, null, null, null, null, null, null, null, true, null, null,
                null, false);
    }

    /** Requires this many full working days between convening a session and holding it. */
    public static CouncilRule notice(int days) {
        return CouncilRule.of(
                null, null, null, null, null, null, null, null, null, null, null, null, null, days, null, null, null,
                null, false);
    }

    /** Elections and other choices may be voted on in writing. */
    public static CouncilRule choicesInWriting() {
        return CouncilRule.of(
                null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, true,
                null, false);
    }

    /** Votes may be secret; the chair breaks a tie in those that are not. */
    public static CouncilRule secretBallot() {
        return CouncilRule.of(
                null, null, null, null, null, null, null, null, null, true, null, null, null, null, null, null, true,
                true, false);
    }

    /** Votes may be secret, and substitutes may vote too. */
    public static CouncilRule secretWithSubstitutes() {
        return CouncilRule.of(
                null, null, null, null, null, null, null, null, null, true, true, null, null, null, null, null, true,
                true, false);
    }

    private static CouncilRule rule(@Nullable VoteRequirement secondCall, boolean substitutes, BallotsShown shown) {
        return CouncilRule.of(
                null,
                null,
                null,
                null,
                secondCall == null ? null : secondCall.text(),
                null,
                null,
                null,
                null,
                null,
                substitutes,
                shown,
                null,
                null,
                null,
                null,
                null,
                null,
                false);
    }
}
