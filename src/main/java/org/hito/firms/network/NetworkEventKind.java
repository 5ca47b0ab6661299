package org.hito.firms.network;

/** What a network did: it met, or its members did something together. */
public enum NetworkEventKind {
    MEETING,
    PURCHASE,
    OFFER,
    PRODUCT,
    FAIR,
    TRAINING,
    OTHER
}
