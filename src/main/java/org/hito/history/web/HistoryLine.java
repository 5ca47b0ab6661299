package org.hito.history.web;

import java.time.Instant;
import java.util.List;
import org.hito.audit.HistoryEntry;
import org.hito.history.InitiativeHistory.DescribedEntry;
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
                entry,
                icon(entry.event()),
                tone(entry.event()),
                describedEntry.sentence(),
                who,
                entry.at(),
                path,
                List.of());
    }

    HistoryLine with(String sentence, List<Other> more) {
        return new HistoryLine(entry, icon, tone, sentence, who, at, path, more);
    }

    private static String icon(String event) {
        return switch (event) {
            case "task.created" -> "circle-dot";
            case "task.claimed" -> "user-check";
            case "initiative.launched" -> "rocket";
            case "initiative.held" -> "player-pause";
            case "initiative.resumed" -> "player-play";
            case "initiative.delayed" -> "alarm";
            case "council.ballot-cast",
                    "council.ballot-changed",
                    "council.ballot-cast-for",
                    "council.ballot-changed-for" -> "checkbox";
            case "access.refused" -> "hand-stop";
            case "audit.exported" -> "download";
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

    private static String tone(String event) {
        return switch (event) {
            case "project.spending-refused",
                    "actor.contribution-receipt-refused",
                    "actor.contribution-spending-refused",
                    "initiative.held",
                    "initiative.delayed",
                    "council.round-lapsed",
                    "initiative.check-not-met" -> "warm";
            case "access.refused", "initiative.withdrawn", "initiative.closed" -> "bad";
            case "task.created", "task.claimed", "task.given-back", "audit.read" -> "quiet";
            default -> "brand";
        };
    }
}
