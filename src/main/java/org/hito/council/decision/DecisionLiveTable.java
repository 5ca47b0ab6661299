package org.hito.council.decision;

import org.hito.audit.record.LiveTable;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.initiative.Exclusion;

/**
 * Defines the live table (a flat table for Excel and Power BI) of council decisions. It has the counts of closed votes, and
 * no ballots or documents.
 */
final class DecisionLiveTable {

    private DecisionLiveTable() {}

    static LiveTable of(ItemVisibilitySql visibility) {
        return LiveTable.of(
                        "decisions",
                        "(" + DecisionRows.DECISIONS + ") it JOIN council_item i ON i.id = it.item",
                        "/rounds/{it.id}")
                .visibleIf(scope -> {
                    scope.bind(visibility::bind);
                    return ItemVisibilitySql.visibleCondition("it.id", "");
                })
                .initiative("i.initiative")
                .where(Exclusion.reported("i.initiative"))
                .filteredBy("it.initiative_id = :initiative")
                .reference("body", "it.body", "it.body_name")
                .text("title", "it.title")
                .code("kind", "it.kind", "ItemKind")
                .code("phase", "it.phase", "Phase")
                .code("outcome", "it.outcome", "Outcome")
                .integer("submission", "it.submission")
                .time("decidedAt", "it.decided_at")
                .flag("inSession", "it.in_session")
                .flag("choice", "it.choosing")
                .integer("seats", "it.seats")
                .integer("recused", "it.recused")
                .integer("votesApprove", "it.votes ->> 'APPROVE'")
                .integer("votesApproveWithConditions", "it.votes ->> 'APPROVE_WITH_CONDITIONS'")
                .integer("votesReturn", "it.votes ->> 'RETURN'")
                .integer("votesReject", "it.votes ->> 'REJECT'")
                .integer("votesAbstain", "it.votes ->> 'ABSTAIN'")
                .integer("conditions", "it.conditions")
                .integer("pendingConditions", "it.pending")
                .date("reviewDue", "it.review_due")
                .flag("superseded", "it.superseded_by_outcome IS NOT NULL")
                .integer("recordedByOthers", "it.recorded_by_others")
                .integer("disputedVotes", "it.disputed");
    }
}
