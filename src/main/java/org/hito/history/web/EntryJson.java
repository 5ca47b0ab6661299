package org.hito.history.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.Map;
import org.hito.audit.HistoryEntry;
import org.hito.history.InitiativeHistory.Told;
import org.hito.platform.Actor;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;

/**
 * An audit entry in the REST API.
 *
 * @param summary the entry as one sentence in the requested language
 * @param data the entry's data, limited to what the user may see
 */
@Schema(name = "EntryJson")
public record EntryJson(
        String stream,
        long seq,
        OffsetDateTime at,
        ActorJson actor,
        String event,
        String summary,
        @Nullable String reference,
        Map<String, String> evidence,
        @Nullable Map<String, @Nullable Object> data,
        String hash) {

    /** @param username null if the process acted; the data then name the user who triggered it */
    @Schema(name = "EntryActor")
    public record ActorJson(Actor.Kind kind, @Nullable String username) {}

    public static EntryJson of(Told told, CommunityCalendar calendar) {
        HistoryEntry entry = told.entry();
        return new EntryJson(
                entry.stream(),
                entry.seq(),
                calendar.at(entry.at()),
                new ActorJson(
                        entry.actorKind(),
                        told.who() == null ? null : told.who().username()),
                entry.event(),
                told.sentence(),
                entry.reference(),
                entry.evidence(),
                entry.data(),
                entry.hash());
    }
}
