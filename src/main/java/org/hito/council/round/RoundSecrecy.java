package org.hito.council.round;

import org.hito.council.rule.BallotsShown;

/** What a round hides: its count, and who voted what. {@link RoundPermissions} adds the auditors' exceptions. */
public final class RoundSecrecy {

    private final Round round;
    private final boolean stillOpen;

    /** @param stillOpen the round is read as of a past date and is still open today */
    RoundSecrecy(Round round, boolean stillOpen) {
        this.round = round;
        this.stillOpen = stillOpen;
    }

    /**
     * Whether the count is hidden: until the closing if the rule says so, and for ever for a secret vote that ends without a
     * decision. If the rule shows only the count, the count of a past date is hidden too, because comparing it with who had
     * voted by then would reveal their votes.
     */
    public boolean countIsSealed() {
        if (round.secret()) {
            return round.secretVotes() == null;
        }
        return round.open()
                && (round.rule().ballotsShown() == BallotsShown.AT_CLOSING || stillOpen && !ballotsAreShown());
    }

    /** Whether everyone who sees the round may see who voted what. */
    public boolean ballotsAreShown() {
        return !round.open() || round.rule().ballotsShown() == BallotsShown.AT_ONCE;
    }

    /** The message key that explains why the count is hidden. */
    String whySealed() {
        return round.secret() || round.rule().ballotsShown() == BallotsShown.AT_CLOSING
                ? "council.tally.counted-at-closing"
                : "council.tally.compared-at-closing";
    }
}
