package org.hito.council.round;

import org.hito.council.rule.BallotsShown;

/** What a round hides: its count, and who voted what. {@link RoundPermissions} adds the auditors' exceptions. */
public final class RoundSecrecy {

    /**
     * The SQL condition that the ballots of the round {@code r}, on the matter {@code i}, await a decision. Those of a round that
     * was adjourned, lapsed or withdrawn wait until this submission or a later one is decided. Secret ones are destroyed.
     */
    public static final String UNDECIDED = """
            (r.status = 'OPEN' OR r.status <> 'CLOSED' AND NOT r.secret
              AND (SELECT count(*) FROM council_ballot WHERE round = r.id) + (SELECT count(*) FROM council_phoned_vote WHERE round = r.id) > 0
              AND NOT EXISTS (SELECT 1 FROM council_item same JOIN council_round decided ON decided.item = same.id
                WHERE (same.subject, same.type) = (i.subject, i.type) AND same.phase IS NOT DISTINCT FROM i.phase
                  AND (same.submitted_at, same.submission) >= (i.submitted_at, i.submission) AND decided.status = 'CLOSED'))
            """;

    private final Round round;
    private final boolean undecided;
    private final boolean stillOpen;

    /** @param stillOpen the round is read as of a past date and is still undecided today */
    RoundSecrecy(Round round, boolean undecided, boolean stillOpen) {
        this.round = round;
        this.undecided = undecided && round.end().outcome() == null;
        this.stillOpen = stillOpen;
    }

    /**
     * Whether the count is hidden: until the decision if the rule says so, and for ever for a secret vote that ends without a
     * decision. If the rule shows only the count, the count of a past date is hidden too, because comparing it with who had
     * voted by then would reveal their votes.
     */
    public boolean countIsSealed() {
        if (round.secret()) {
            return round.secretVotes() == null;
        }
        return undecided
                && (round.rule().ballotsShown() == BallotsShown.AT_CLOSING
                        || stillOpen && round.open() && !ballotsAreShown());
    }

    /** Whether everyone who sees the round may see who voted what. */
    public boolean ballotsAreShown() {
        return !undecided || round.rule().ballotsShown() == BallotsShown.AT_ONCE;
    }

    /** The message key that explains why the count is hidden. */
    String whySealed() {
        return round.secret() || round.rule().ballotsShown() == BallotsShown.AT_CLOSING
                ? "council.tally.counted-at-closing"
                : "council.tally.compared-at-closing";
    }
}
