package org.hito.council.minutes.actionitem;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A task assigned in the minutes of a session.
 *
 * @param point the agenda item's number, or 0 if it was agreed outside the agenda
 * @param what the text, assignee and due date
 * @param asked who gets the task: the assignee or, if they have no account, the secretary
 * @param outcome null while it is open
 */
public record ActionItem(
        UUID id,
        UUID minutes,
        UUID body,
        int point,
        ActionItemDetails what,
        UUID asked,
        Instant agreedAt,
        AgreedStatus status,
        @Nullable Outcome outcome) {

    /** @param told the report of the person who had the task, or null if it was dropped */
    public record Outcome(@Nullable String told, UUID by, Instant at) {}
}
