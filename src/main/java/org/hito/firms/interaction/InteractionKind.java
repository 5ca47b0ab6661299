package org.hito.firms.interaction;

/** How the team was in touch with a firm. */
public enum InteractionKind {
    VISIT,
    CALL
}
