package org.hito.council.session.process;

import java.time.LocalDate;
import java.util.List;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionType;
import org.jspecify.annotations.Nullable;

/**
 * What a body is called to.
 *
 * @param time in 24 hours, as the clocks of the community show it
 * @param items ids of what waits for the body
 * @param secretary username
 * @param anyOther the agenda ends with what those who are there bring up
 * @param keepAgenda the other items are proposed again when the body is convened next
 * @param agendaName the same, but only for whoever chooses the agenda of that name
 */
public record ConveneSessionForm(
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
     * @param text may stay open for what is only heard
     * @param onlyInSession never asked in writing, such as an election
     * @param heard nothing is voted on it
     * @param secret nobody learns who votes what on it
     * @param before it comes before what waits for the body
     */
    public record Other(
            String title,
            @Nullable String text,
            @Nullable Boolean onlyInSession,
            @Nullable Boolean heard,
            @Nullable Boolean secret,
            @Nullable Boolean before,
            @Nullable String presenter,
            @Nullable Integer minutes) {}
}
