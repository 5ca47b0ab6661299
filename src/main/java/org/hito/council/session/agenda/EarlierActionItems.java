package org.hito.council.session.agenda;

import java.time.LocalDate;
import java.util.List;
import org.hito.council.session.Session;
import org.jspecify.annotations.Nullable;

/** Supplies the page of a session with the action items from earlier sessions. Implemented by the minutes package. */
public interface EarlierActionItems {

    /** Returns the open action items and those settled since the last session, earliest due date first. */
    List<AgreedLine> of(Session session);

    /**
     * @param who name of the assignee
     * @param state OPEN, LATE, DONE or NOT_DONE
     * @param told the assignee's report, or null
     */
    record AgreedLine(
            String text,
            String who,
            LocalDate until,
            String state,
            @Nullable String told) {}
}
