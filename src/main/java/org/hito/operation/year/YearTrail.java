package org.hito.operation.year;

import java.util.Objects;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditEntry;

/** Builds the audit entries of a year. They go into its initiative's stream and name the year. */
final class YearTrail {

    private YearTrail() {}

    static AuditEntry of(Year year, String event) {
        return AuditEntry.of(AuditStream.initiative(year.initiative()), event)
                .with("year", String.valueOf(year.number()));
    }

    /** An entry for a change of the year, with its new state. */
    static AuditEntry standing(Year year, String event) {
        return of(year, event)
                .with("goal", year.goal())
                .with(
                        "lastOutcome",
                        year.outcome() == null ? null : year.outcome().name())
                .with("councilRemarks", year.remarks())
                .with("quartersReported", year.reported())
                .with("approvedAt", Objects.toString(year.approvedAt(), null))
                .with("closedAt", Objects.toString(year.closedAt(), null));
    }
}
