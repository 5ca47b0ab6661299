package org.hito.organisation.register;

/** The kinds of support that an organisation can promise an initiative. */
public enum CommitmentKind {
    TIME,
    ACTIVE_PART,
    KNOW_HOW,
    FEEDBACK,
    MONEY
}
