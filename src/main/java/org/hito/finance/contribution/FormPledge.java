package org.hito.finance.contribution;

import org.jspecify.annotations.Nullable;

/**
 * A pledge of phase I or a row of phase III, with the contribution under which it counts.
 *
 * @param stored null if it does not count now, because it is new or was replaced
 */
record FormPledge(PledgeTerms terms, @Nullable Contribution stored) {

    static FormPledge of(Contribution stored) {
        return new FormPledge(PledgeTerms.of(stored), stored);
    }

    static FormPledge notStored(PledgeTerms terms) {
        return new FormPledge(terms, null);
    }

    boolean hasReceipts() {
        return stored != null && stored.hasReceipts();
    }

    /** Whether it is an application or was one. */
    boolean isApplication() {
        return terms.applied() || (stored != null && stored.application() != null);
    }

    boolean isStoredAs(Contribution contribution) {
        return stored != null && stored.id().equals(contribution.id());
    }

    /** Whether both are cash of one organisation in one currency. */
    boolean isSameCash(FormPledge other) {
        return terms.inKind() == null
                && other.terms.inKind() == null
                && terms.organisation().equals(other.terms.organisation())
                && terms.currency().equals(other.terms.currency());
    }
}
