package org.hito.firms.abroad;

/** How far a firm has come in a market abroad. */
public enum MarketStage {
    /** It wants to sell there, or does so no more. */
    NOT_YET,
    FIRST_SALE,
    REGULAR,
    /** With a distributor, a branch or people of its own. */
    ESTABLISHED
}
