package org.hito.history.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.Map;
import org.hito.audit.HistoryEntry;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.platform.ActingUser;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;

/**
 * An audit entry in the REST API.
 *
 * @param summary the entry as one sentence in the requested language
 * @param data the entry's data, limited to what the user may see
 */
@Schema(name = "EntryJson")
public record AuditEntryJson(
        String stream,
        long seq,
        OffsetDateTime at,
        ActingUserJson actor,
        String event,
        String summary,
        @Nullable String reference,
        Map<String, String> evidence,
        @Nullable Map<String, @Nullable Object> data,
        String hash) {

    /** @param username null if the process acted; the data then name the user who triggered it */
    @Schema(name = "EntryActor")
    public record ActingUserJson(
            ActingUser.Kind kind, @Nullable String username) {}

    public static AuditEntryJson of(DescribedEntry describedEntry, CommunityCalendar calendar) {
        HistoryEntry entry = describedEntry.entry();
        return new AuditEntryJson(
                entry.stream(),
                entry.seq(),
                calendar.at(entry.at()),
                new ActingUserJson(
                        entry.actorKind(),
                        describedEntry.who() == null
                                ? null
                                : describedEntry.who().username()),
                entry.event(),
                describedEntry.sentence(),
                entry.reference(),
                entry.evidence(),
                entry.data(),
                entry.hash());
    }
}
