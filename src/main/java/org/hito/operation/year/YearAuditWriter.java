package org.hito.operation.year;

import java.util.Objects;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;

/**
 * Builds the audit entries about an operating year. They carry the year's number and go to its initiative's audit log.
 */
public final class YearAuditWriter {

    private YearAuditWriter() {}

    public static AuditEntry of(OperatingYear operatingYear, String event) {
        return AuditEntry.of(AuditStream.initiative(operatingYear.initiative()), event)
                .with("year", String.valueOf(operatingYear.number()));
    }

    /** An entry for a change of the year, with its new state. */
    public static AuditEntry withState(OperatingYear operatingYear, String event) {
        return of(operatingYear, event)
                .with("goal", operatingYear.goal())
                .with(
                        "lastOutcome",
                        operatingYear.outcome() == null
                                ? null
                                : operatingYear.outcome().name())
                .with("councilRemarks", operatingYear.remarks())
                .with("quartersReported", operatingYear.reported())
                .with("approvedAt", Objects.toString(operatingYear.approvedAt(), null))
                .with("closedAt", Objects.toString(operatingYear.closedAt(), null));
    }
}
