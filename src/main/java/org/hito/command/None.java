package org.hito.command;

/** A placeholder type, like {@code Void}, for a command that acts on no record or has no result of its own. */
public enum None {
    NONE
}
