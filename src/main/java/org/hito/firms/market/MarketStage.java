package org.hito.firms.market;

/** A firm's stage in a foreign market. */
public enum MarketStage {
    /** The firm wants to sell there, or has stopped selling there. */
    NOT_YET,
    FIRST_SALE,
    REGULAR,
    /** The firm has a distributor, a branch or its own staff there. */
    ESTABLISHED
}
