package org.hito.firms.anchor;

/** In what an anchor firm pulls another one. */
public enum PullKind {
    /** It buys from it what it works with. */
    INPUT,
    SERVICE,
    /** It sells what the other one makes, or the other way round. */
    DISTRIBUTION,
    /** It asks for a standard, and the other one comes up to it. */
    STANDARD,
    /** It teaches it, or lends it what it has. */
    KNOW_HOW
}
