package org.hito.council.minutes;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.hito.platform.Permission;

/** What the room that owns drafts says of them. */
public interface DraftActs {

    /** What the acting person may do with the words of a draft now. */
    List<String> may(Minutes minutes, MinutesStanding standing);

    /** Leave to approve the draft as far as others still have a say in it. */
    Permission approval(Minutes minutes);

    /** Last day on which members comment on the draft, as long as they are asked to. */
    Optional<LocalDate> commentsUntil(Minutes minutes);
}
