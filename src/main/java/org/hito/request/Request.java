package org.hito.request;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One run of a process that the chamber has modelled itself, such as the approval of a sponsorship. Its id is the business
 * key of the process instance.
 *
 * @param type the id of the process
 * @param definition the version of the process; a request is never migrated
 * @param name the name of the process in the model
 * @param subject the beginning of the first text in the start form, or else the name
 * @param outcome the name of the end event in the model
 * @param grounds why it was cancelled; null if its initiative was closed
 */
public record Request(
        UUID id,
        UUID initiative,
        String reference,
        String type,
        String definition,
        String name,
        String subject,
        UUID requester,
        Instant startedAt,
        RequestStatus status,
        @Nullable String endEvent,
        @Nullable String outcome,
        @Nullable Instant endedAt,
        @Nullable String grounds) {

    public String path() {
        return "/requests/" + id;
    }

    /** The reference and the subject, for lists of tasks and votes. */
    public String title() {
        return reference + " · " + subject;
    }
}
