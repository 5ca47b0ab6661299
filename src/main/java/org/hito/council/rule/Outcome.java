package org.hito.council.rule;

/** The result of a round that had a quorum. */
public enum Outcome {
    APPROVED(Vote.APPROVE),
    APPROVED_WITH_CONDITIONS(Vote.APPROVE_WITH_CONDITIONS),
    RETURNED(Vote.RETURN),
    REJECTED(Vote.REJECT);

    private final Vote vote;

    Outcome(Vote vote) {
        this.vote = vote;
    }

    /** The vote that supports this outcome. */
    public Vote vote() {
        return vote;
    }

    public boolean approves() {
        return this == APPROVED || this == APPROVED_WITH_CONDITIONS;
    }

    /** The key of its status badge. A vote on a request uses the words of the ends that the guided editor draws. */
    public String badge(boolean ofRequest) {
        return ofRequest ? "REQUEST_" + name() : name();
    }
}
