package org.hito.history.web;

import java.time.Instant;
import java.util.List;
import org.hito.audit.HistoryEntry;
import org.hito.audit.LogAuditEvents;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.CouncilAuditEvents;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;

/**
 * An audit entry as a line on a history page.
 *
 * @param who the person's name, or null for the system
 * @param path the entry's detail page
 * @param others identical entries that follow directly, such as those of a task that opened for several people
 */
public record HistoryLine(
        HistoryEntry entry,
        String icon,
        String tone,
        String text,
        @Nullable String who,
        Instant at,
        @Nullable String path,
        List<Other> others) {

    /** An entry that is combined into this line. */
    public record Other(long seq, String path) {}

    public static HistoryLine of(DescribedEntry describedEntry, @Nullable String path) {
        HistoryEntry entry = describedEntry.entry();
        String who = describedEntry.who() == null ? null : describedEntry.who().displayName();
        return new HistoryLine(
                entry, icon(entry.event()), tone(entry), describedEntry.sentence(), who, entry.at(), path, List.of());
    }

    HistoryLine with(String sentence, List<Other> more) {
        return new HistoryLine(entry, icon, tone, sentence, who, at, path, more);
    }

    private static String icon(String event) {
        return switch (event) {
            case WorkflowAuditEvents.TASK_CREATED -> "circle-dot";
            case WorkflowAuditEvents.TASK_CLAIMED -> "user-check";
            case SharedAuditEvents.INITIATIVE_LAUNCHED -> "rocket";
            case SharedAuditEvents.INITIATIVE_HELD -> "player-pause";
            case SharedAuditEvents.INITIATIVE_RESUMED -> "player-play";
            case SharedAuditEvents.INITIATIVE_DELAYED -> "alarm";
            case CouncilAuditEvents.BALLOT_CAST,
                    CouncilAuditEvents.BALLOT_CHANGED,
                    CouncilAuditEvents.BALLOT_CAST_FOR,
                    CouncilAuditEvents.BALLOT_CHANGED_FOR -> "checkbox";
            case LogAuditEvents.ACCESS_REFUSED -> "hand-stop";
            case LogAuditEvents.EXPORTED -> "download";
            default -> kindIcon(event.substring(0, Math.max(0, event.indexOf('.'))));
        };
    }

    private static String kindIcon(String kind) {
        return switch (kind) {
            case "task" -> "clipboard-check";
            case "council" -> "gavel";
            case "actor" -> "building-community";
            case "document" -> "paperclip";
            case "identity" -> "key";
            case "audit" -> "eye";
            default -> "flag-3";
        };
    }

    private static String tone(HistoryEntry entry) {
        return switch (entry.event()) {
            case SharedAuditEvents.INITIATIVE_CHECK_COMPLETED ->
                entry.data() != null && Boolean.FALSE.equals(entry.data().get("met")) ? "warm" : "brand";
            case SharedAuditEvents.PROJECT_SPENDING_REFUSED,
                    SharedAuditEvents.CONTRIBUTION_RECEIPT_REFUSED,
                    SharedAuditEvents.CONTRIBUTION_SPENDING_REFUSED,
                    SharedAuditEvents.INITIATIVE_HELD,
                    SharedAuditEvents.INITIATIVE_DELAYED,
                    CouncilAuditEvents.ROUND_LAPSED,
                    SharedAuditEvents.INITIATIVE_CHECK_NOT_MET -> "warm";
            case LogAuditEvents.ACCESS_REFUSED,
                    SharedAuditEvents.INITIATIVE_WITHDRAWN,
                    SharedAuditEvents.INITIATIVE_CLOSED -> "bad";
            case WorkflowAuditEvents.TASK_CREATED,
                    WorkflowAuditEvents.TASK_CLAIMED,
                    WorkflowAuditEvents.TASK_GIVEN_BACK,
                    LogAuditEvents.READ -> "quiet";
            default -> "brand";
        };
    }
}
