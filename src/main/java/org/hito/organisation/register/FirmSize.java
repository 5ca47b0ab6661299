package org.hito.organisation.register;

/** The size of a firm. Firms of any size may join an initiative. */
public enum FirmSize {
    LARGE,
    MEDIUM,
    SMALL,
    MICRO
}
