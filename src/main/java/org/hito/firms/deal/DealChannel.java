package org.hito.firms.deal;

/**
 * How the seller and the buyer in a firm's sale found each other. A sale that did not result from a firm event is
 * called a direct deal.
 */
public enum DealChannel {
    EVENT,
    DIRECTORY,
    PLATFORM,
    SPONTANEOUS
}
