package org.hito.council.minutes;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Something that a body agreed to have done.
 *
 * @param point of the agenda, 0 where it was agreed outside of them
 * @param what is to be done, by whom and until when
 * @param asked who has the task: the person, or the secretary who asks whoever has no account
 * @param outcome null while it is open
 */
public record AgreedTask(
        UUID id,
        UUID minutes,
        UUID body,
        int point,
        Agreed what,
        UUID asked,
        Instant agreedAt,
        AgreedStatus status,
        @Nullable Outcome outcome) {

    /** @param told in the words of whoever had the task, or null where it was dropped */
    public record Outcome(@Nullable String told, UUID by, Instant at) {}
}
