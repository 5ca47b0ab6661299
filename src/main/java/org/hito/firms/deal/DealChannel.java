package org.hito.firms.deal;

/** How seller and buyer found each other. A deal without an event is called direct. */
public enum DealChannel {
    EVENT,
    DIRECTORY,
    PLATFORM,
    SPONTANEOUS
}
