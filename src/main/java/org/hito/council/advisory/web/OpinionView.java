package org.hito.council.advisory.web;

import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.council.advisory.ConsultationEnd;
import org.hito.council.advisory.Opinion;
import org.hito.council.body.FirmPost;
import org.hito.council.item.FrozenText;
import org.hito.council.item.ItemDocument;
import org.hito.council.round.web.RoundView;
import org.hito.initiative.Phase;
import org.hito.platform.AsOfTime;
import org.hito.workflow.task.answer.AnswerDifference;
import org.jspecify.annotations.Nullable;

/**
 * A consultation of an advisory council, limited to what the user may see.
 *
 * @param status OPEN or CLOSED
 * @param missing the names of the advisers who did not answer, once it is closed
 * @param outdated whether the answers in {@code changedSince} have changed since the advisers were asked. Only the team and auditors
 *     get their values
 * @param may what the user may do now: close it, or give an opinion through their task
 */
public record OpinionView(
        UUID id,
        RoundView.Named body,
        RoundView.Named initiative,
        @Nullable Phase phase,
        String title,
        String text,
        List<ItemDocument> papers,
        OffsetDateTime askedAt,
        OffsetDateTime deadline,
        String status,
        @Nullable ConsultationEnd endedBy,
        @Nullable OffsetDateTime closedAt,
        @Nullable String grounds,
        int asked,
        List<AdviserView> advisers,
        List<String> missing,
        boolean outdated,
        List<AnswerDifference> changedSince,
        List<String> may) {

    /** @param opinion null while none is given */
    public record AdviserView(
            UUID seat,
            String person,
            String name,
            String institution,
            @Nullable FirmPost post,
            @Nullable Opinion opinion,
            @Nullable String grounds,
            @Nullable OffsetDateTime givenAt) {}

    public List<String> textLines() {
        return FrozenText.lines(text);
    }

    public boolean open() {
        return status.equals("OPEN");
    }

    public boolean may(String act) {
        return AsOfTime.read() == null && may.contains(act);
    }

    public long given() {
        return advisers.stream().filter(it -> it.opinion() != null).count();
    }
}
