package org.hito.organisation.register;

/** What a participant commits (Q35). */
public enum CommitmentKind {
    TIME,
    ACTIVE_PART,
    KNOW_HOW,
    FEEDBACK,
    MONEY
}
