package org.hito.firms.leaving;

import java.time.LocalDate;
import java.util.UUID;

/** A dated fact that makes a firm more or less likely to stay in an initiative. */
public record EngagementSignal(UUID firm, Kind kind, LocalDate day) {

    public enum Kind {
        /** The firm received something or takes part in something. */
        GOT,
        /** The firm declined an offer. */
        SAID_NO,
        CONTENT,
        DISCONTENT
    }
}
