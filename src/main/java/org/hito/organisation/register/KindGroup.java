package org.hito.organisation.register;

import java.util.List;

/** The sectors into which organisation types are grouped, such as firms, public bodies and academia. */
public enum KindGroup {
    FIRMS,
    PUBLIC,
    ACADEMIA,
    SUPPORT,
    MEDIA,
    FINANCE;

    /** The sectors that an initiative must bring together. */
    public static final List<KindGroup> REQUIRED = List.of(FIRMS, PUBLIC, ACADEMIA, SUPPORT);
}
