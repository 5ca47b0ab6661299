package org.hito.operation.year;

import java.util.Objects;
import org.hito.audit.AuditStream;
import org.hito.audit.TrailEntry;

/** Entries about a year stand in the stream of its initiative and name it. */
final class YearTrail {

    private YearTrail() {}

    static TrailEntry of(Year year, String event) {
        return TrailEntry.of(AuditStream.initiative(year.initiative()), event)
                .with("year", String.valueOf(year.number()));
    }

    /** One that moves the year: it says how it stands from then on. */
    static TrailEntry standing(Year year, String event) {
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
