package org.hito.firms.anchor;

/** The way in which an anchor firm helps another firm to grow. */
public enum PullKind {
    /** The anchor buys its inputs from the firm. */
    INPUT,
    SERVICE,
    /** One of the two sells what the other makes. */
    DISTRIBUTION,
    /** The anchor requires a standard, and the firm rises to meet it. */
    STANDARD,
    /** The anchor trains the firm or lends it resources. */
    KNOW_HOW
}
