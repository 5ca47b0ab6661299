package org.hito.firms.network;

/** The kind of a network's event: a meeting or a joint activity. */
public enum NetworkEventKind {
    MEETING,
    PURCHASE,
    OFFER,
    PRODUCT,
    FAIR,
    TRAINING,
    OTHER
}
