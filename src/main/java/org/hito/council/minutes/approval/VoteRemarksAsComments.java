package org.hito.council.minutes.approval;

import java.time.Instant;
import java.util.UUID;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.comment.CommentTable;
import org.hito.council.minutes.comment.DraftComment;
import org.hito.council.minutes.draft.DraftTable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Adds the remarks that members made when voting on draft minutes to the draft's comments, for the chair and secretary to
 * answer.
 */
@Component
class VoteRemarksAsComments {

    private final DraftTable table;
    private final CommentTable comments;

    VoteRemarksAsComments(DraftTable table, CommentTable comments) {
        this.table = table;
        this.comments = comments;
    }

    /** Does nothing for minutes without an editable draft; the remarks then remain only in the vote. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void addComment(UUID minutes, UUID person, String text, Instant at) {
        table.point(minutes, DraftPoint.BESIDE)
                .ifPresent(point -> comments.add(new DraftComment(point.id(), person, text, at)));
    }
}
