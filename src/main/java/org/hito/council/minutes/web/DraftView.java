package org.hito.council.minutes.web;

import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;

/**
 * The draft of minutes for those who read or word it.
 *
 * @param digest of the text as it stands; whoever approves may name it, so that nothing is approved unread
 * @param until the last day for comments, or null where nobody was asked for them
 * @param open comments are still asked for, and nobody approves
 * @param points in the order in which the minutes tell them
 */
public record DraftView(
        UUID minutes,
        int number,
        String digest,
        @Nullable LocalDate until,
        boolean open,
        List<WordedPointView> points,
        List<String> may) {

    /**
     * @param id by which the form {@code word-point} is asked for
     * @param number on the agenda; 0 is what was said outside of its points
     * @param recorded what the record says of it, which nobody words
     */
    public record WordedPointView(
            UUID id,
            int number,
            int place,
            String title,
            @Nullable String discussed,
            List<String> recommendations,
            @Nullable WordingView wording,
            List<AgreedView> tasks,
            List<CommentView> comments,
            List<Part> recorded) {}

    /** What was agreed to be done. */
    public record AgreedView(String text, String who, LocalDate until) {}

    /** @param id is to be named by whoever words the point next */
    public record WordingView(UUID id, String by, String byName, OffsetDateTime at) {}

    /** @param answered the point was worded since */
    public record CommentView(String by, String byName, OffsetDateTime at, String text, boolean answered) {}

    public boolean may(String act) {
        return PastMoment.read() == null && may.contains(act);
    }
}
