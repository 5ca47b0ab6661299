package org.hito.operation.representation;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.operation.representation.RecordRepresentationForm.Meeting;
import org.jspecify.annotations.Nullable;

/**
 * One version of a representation: an issue that the initiative raises with a government on behalf of firms.
 *
 * @param version starts at 1; the highest is current
 * @param evidence ids of documents
 * @param person who recorded this version
 */
public record Representation(
        UUID id,
        int version,
        UUID initiative,
        String topic,
        String forum,
        String mandate,
        String generalInterest,
        String position,
        List<Meeting> meetings,
        RepresentationOutcome outcome,
        @Nullable String result,
        List<String> evidence,
        UUID person,
        Instant at) {

    static Representation of(
            UUID id, int version, UUID initiative, RecordRepresentationForm form, UUID person, Instant at) {
        return new Representation(
                id,
                version,
                initiative,
                form.topic(),
                form.forum(),
                form.mandate(),
                form.generalInterest(),
                form.position(),
                Objects.requireNonNullElse(form.meetings(), List.of()),
                form.outcome(),
                form.result(),
                Objects.requireNonNullElse(form.evidence(), List.of()),
                person,
                at);
    }
}
