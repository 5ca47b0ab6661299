package org.hito.organisation.register;

import java.util.List;

/** The groups of organisation types that the method counts (Q2, Q6). */
public enum KindGroup {
    FIRMS,
    PUBLIC,
    ACADEMIA,
    SUPPORT,
    MEDIA,
    FINANCE;

    /** Those that an initiative must bring together (Q2). */
    public static final List<KindGroup> REQUIRED = List.of(FIRMS, PUBLIC, ACADEMIA, SUPPORT);
}
