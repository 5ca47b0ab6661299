package org.hito.organisation.register;

import java.util.List;

/** The sectors into which organisation types are grouped, such as firms, public bodies and academia (Q2, Q6). */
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
