package org.hito.council.rule;

/** The options on a ballot. */
public enum Vote {
    APPROVE,
    APPROVE_WITH_CONDITIONS,
    RETURN,
    REJECT,
    ABSTAIN;

    /** Every vote but a plain approval needs a written reason. */
    public boolean needsGrounds() {
        return this != APPROVE;
    }
}
