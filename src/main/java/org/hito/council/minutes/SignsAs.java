package org.hito.council.minutes;

/** The role in which a person signs minutes. */
public enum SignsAs {
    CHAIR,
    SECRETARY
}
