package org.hito.council.round;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.Hidden;

/** The reason why a council vote ended. */
public enum EndedBy {
    SETTLED,
    DEADLINE,
    CHAIR,
    NOBODY_LEFT,
    ADJOURNED,
    WITHDRAWN,
    /** Counted at the session that voted on it. */
    SESSION,
    /** Approved by consent. The REST API shows it as {@link #SESSION}. */
    @Hidden
    @JsonProperty("SESSION")
    CONSENT,
    /** Everyone present at the session has voted. The API shows it as {@link #SETTLED}. */
    @Hidden
    @JsonProperty("SETTLED")
    ALL_PRESENT_VOTED
}
