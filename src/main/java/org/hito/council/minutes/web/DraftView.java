package org.hito.council.minutes.web;

import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;

/**
 * Draft minutes, as their readers and editors see them.
 *
 * @param digest of the current text; the approver may send it, so that an unread version is never approved
 * @param until the last day for comments, or null if none were requested
 * @param open comments are still accepted, so the draft cannot be approved yet
 * @param points in their order in the minutes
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
     * @param id the id with which the form {@code word-point} is requested
     * @param number on the agenda; 0 is other business
     * @param recorded the generated, read-only parts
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

    /** An action item. */
    public record AgreedView(String text, String who, LocalDate until) {}

    /** @param id must be sent with the next edit of the agenda item */
    public record WordingView(UUID id, String by, String byName, OffsetDateTime at) {}

    /** @param answered the agenda item was edited after this comment */
    public record CommentView(String by, String byName, OffsetDateTime at, String text, boolean answered) {}

    public boolean may(String act) {
        return AsOfTime.read() == null && may.contains(act);
    }
}
