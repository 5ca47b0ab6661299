package org.hito.command;

/** The subject of a command that acts on no record, and the result of a command that has none of its own. */
public enum None {
    NONE
}
