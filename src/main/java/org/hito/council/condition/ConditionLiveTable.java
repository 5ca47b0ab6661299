package org.hito.council.condition;

import org.hito.audit.record.LiveTable;
import org.hito.council.round.ConditionStatus;

/** Defines the live table (a flat table for Excel and Power BI) of the conditions attached to approvals. */
final class ConditionLiveTable {

    private ConditionLiveTable() {}

    static LiveTable of(ConditionList conditions) {
        return LiveTable.of(
                        "conditions",
                        "council_condition it JOIN council_item i ON i.id = it.item",
                        "/conditions/{it.id}")
                .visibleIf(conditions::searchCondition)
                .files("it.evidence")
                .initiative("i.initiative")
                .reference("body", "i.body", "(SELECT name FROM council_body WHERE id = i.body)")
                .reference("decision", "it.round", "i.title")
                .text("text", "it.text")
                .person("owner", "it.owner")
                .code("status", "it.status", "status", ConditionStatus.values())
                .date("due", "it.due")
                .flag(
                        "late",
                        "it.due < :today AND (SELECT %s FROM (SELECT it.status) c)".formatted(ConditionTable.ASKED))
                .time("setAt", "it.set_at")
                .time("settledAt", "it.settled_at");
    }
}
