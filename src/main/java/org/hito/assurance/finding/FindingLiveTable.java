package org.hito.assurance.finding;

import org.hito.audit.record.LiveTable;

/** Defines the live table (a flat table for Excel and Power BI) of auditors' findings, with their current owner and status. */
final class FindingLiveTable {

    private static final String STATUS = "CASE WHEN step.act IN ('ANSWERED', 'CLOSED') THEN step.act ELSE 'OPEN' END";

    private FindingLiveTable() {}

    static LiveTable of() {
        return LiveTable.of("findings", """
                        finding it
                          LEFT JOIN LATERAL (SELECT owner, due FROM finding_handover WHERE finding = it.id
                            ORDER BY ordinal DESC LIMIT 1) handover ON true
                          LEFT JOIN LATERAL (SELECT act, at FROM finding_step WHERE finding = it.id
                            ORDER BY ordinal DESC LIMIT 1) step ON true
                        """, "/findings/{it.id}")
                .visibleIf(scope -> FindingTable.OWN)
                .filteredBy("false")
                .integer("number", "it.number")
                .text("title", "it.title")
                .text("text", "it.words")
                .code("status", STATUS, "FindingStatus")
                .person("owner", "coalesce(handover.owner, it.owner)")
                .date("due", "coalesce(handover.due, it.due)")
                .flag("late", "coalesce(handover.due, it.due) < :today AND " + STATUS + " = 'OPEN'")
                .person("recordedBy", "it.writer")
                .time("recordedAt", "it.written_at")
                .time("closedAt", "CASE WHEN step.act = 'CLOSED' THEN step.at END");
    }
}
