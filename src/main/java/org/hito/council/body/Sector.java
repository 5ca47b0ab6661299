package org.hito.council.body;

/** The sector that a seat represents. A promoter council has both (Q5, Q28). */
public enum Sector {
    PUBLIC,
    PRIVATE
}
