package org.hito.council.minutes.comment;

import java.time.Instant;
import java.util.UUID;
import org.hito.council.minutes.DraftPoint;

/** A member's comment on an agenda item in draft minutes. */
public record DraftComment(UUID point, UUID by, String text, Instant at) {

    /** Whether the agenda item's text has been edited since this comment. */
    public boolean answered(DraftPoint about) {
        return about.wording() != null && !about.wording().at().isBefore(at);
    }
}
