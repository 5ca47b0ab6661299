package org.hito.firms.leaving;

import java.time.LocalDate;
import java.util.UUID;

/** Something between an initiative and a firm that makes it stay or leave. */
public record FirmEvent(UUID firm, Kind kind, LocalDate day) {

    public enum Kind {
        /** It was given something, or takes part in something. */
        GOT,
        /** It was offered something and did not take it. */
        SAID_NO,
        CONTENT,
        DISCONTENT
    }
}
