package org.hito.council.rule;

/** What an option needs to win an election or choice. */
public enum WinningRule {
    /** More votes than the others. */
    MOST_VOTES,
    /** The most votes, and also the majority that the body's rule requires. */
    MAJORITY
}
