package org.hito.council.session.team;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.council.rule.Outcome;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionStatus;
import org.jspecify.annotations.Nullable;

/**
 * A session as a team sees it: when and where it meets, and the team's own items.
 *
 * @param place without the link of a video call; empty if the session is held only online
 */
public record TeamAgenda(
        UUID id,
        String body,
        SessionStatus status,
        SessionMode mode,
        OffsetDateTime planned,
        String place,
        List<TeamAgendaItem> items) {

    /** A URL, with its scheme or as people copy it: "meet.google.com/abc". */
    private static final Pattern LINK = Pattern.compile("(?i)(?:[a-z]+://|(?:[a-z0-9-]+\\.)+[a-z]{2,}/)\\S*");

    /**
     * @param from the earliest planned start, by the durations of the items before it; null if it was left out
     * @param round the vote at the session, or the written vote that was moved to it; null if there is none
     * @param badge the key of its status badge
     */
    public record TeamAgendaItem(
            UUID item,
            String title,
            UUID initiative,
            String initiativeName,
            @Nullable OffsetDateTime from,
            @Nullable Integer minutes,
            AgendaStatus status,
            @Nullable Outcome outcome,
            @Nullable UUID round,
            @JsonIgnore String badge) {}

    /** The place for people outside the session. It keeps only the first text beside a link, because a passcode often follows. */
    public static String publicPlace(SessionMode mode, String place) {
        return mode == SessionMode.REMOTE
                ? ""
                : LINK.splitAsStream(place)
                        .map(it -> it.replaceAll("^[\\s·,;:)-]+|[\\s·,;:(-]+$", ""))
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElse("");
    }
}
