package org.hito.council.session.process;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionType;
import org.jspecify.annotations.Nullable;

/**
 * The form for convening a session.
 *
 * @param time in 24-hour format, in the community's time zone
 * @param items ids of the body's pending matters
 * @param secretary username
 * @param anyOther the agenda ends with "any other business"
 * @param keepAgenda saves the new items as the body's default agenda
 * @param agendaName saves them as a named agenda
 */
record ConveneSessionForm(
        String body,
        @Nullable SessionType type,
        LocalDate date,
        @Nullable String urgency,
        String time,
        int minutes,
        SessionMode mode,
        String place,
        @Nullable List<String> items,
        @Nullable List<Other> others,
        String secretary,
        String notice,
        @Nullable Boolean anyOther,
        @Nullable Boolean keepAgenda,
        @Nullable String agendaName) {

    /**
     * A new agenda item.
     *
     * @param text optional for an information-only item
     * @param ratifies the round of a disputed decision
     * @param onlyInSession never voted on in writing, such as an election
     * @param heard it is for information only, without a vote
     * @param secret the ballots are secret
     * @param before it comes before the pending matters
     */
    public record Other(
            String title,
            @Nullable String text,
            @Nullable UUID ratifies,
            @Nullable Boolean onlyInSession,
            @Nullable Boolean heard,
            @Nullable Boolean secret,
            @Nullable Boolean before,
            @Nullable String presenter,
            @Nullable Integer minutes) {}
}
