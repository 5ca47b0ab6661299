package org.hito.council.minutes;

import java.time.Instant;
import java.util.UUID;

/** What a member says about a point of a draft. */
public record DraftComment(UUID point, UUID by, String text, Instant at) {

    /** Those who word the point have been at it since. */
    public boolean answered(DraftPoint about) {
        return about.wording() != null && !about.wording().at().isBefore(at);
    }
}
