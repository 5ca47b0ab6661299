package org.hito.assurance.proof;

import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.Item;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.ProjectAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Finds the audit entry with the score that a project had when it was submitted to a council. The entry names the DMN
 * decision table that computed the score.
 */
@Component
class ScoreEntryFinder {

    private final History history;

    ScoreEntryFinder(History history) {
        this.history = history;
    }

    /** The last score before the matter was submitted; empty if the matter is not about a project. */
    Optional<HistoryEntry> of(Item item) {
        UUID initiative = item.initiative();
        UUID project = item.project();
        if (initiative == null || project == null) {
            return Optional.empty();
        }
        AuditStream stream = AuditStream.initiative(initiative);
        HistoryQuery scores = new HistoryQuery(stream, null, ProjectAuditEvents.GATE_ASSESSED, null, null, true);
        return history.find(
                        stream,
                        CouncilAuditEvents.ITEM_SUBMITTED,
                        "item",
                        item.id().toString())
                .flatMap(submission -> PageOf.all(after -> history.page(scores, after, PageLimit.MAX))
                        .filter(it -> it.seq() < submission.seq() && isOf(it, project))
                        .findFirst());
    }

    private static boolean isOf(HistoryEntry entry, UUID project) {
        return entry.data() != null
                && project.toString().equals(String.valueOf(entry.data().get("project")));
    }
}
