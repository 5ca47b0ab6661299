package org.hito.finance.contribution;

/** The method by which a contribution in kind was valued. */
public enum Valuation {
    MARKET_PRICE,
    COST,
    EXPERT,
    AGREED
}
