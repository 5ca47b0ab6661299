package org.hito.council.rule;

/** What it takes to be chosen. */
public enum ChosenBy {
    /** More votes than the others. */
    MOST_VOTES,
    /** Besides, the majority that the rule of the body asks for. */
    MAJORITY
}
