package org.hito.operation.representation;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form that records an issue that an initiative raises with a government on behalf of its firms. */
public record RecordRepresentationForm(
        String topic,
        String forum,
        String mandate,
        String generalInterest,
        String position,
        @Nullable List<Meeting> meetings,
        RepresentationOutcome outcome,
        @Nullable String result,
        @Nullable List<String> evidence) {

    public record Meeting(LocalDate heldOn, String attended, String said) {}
}
