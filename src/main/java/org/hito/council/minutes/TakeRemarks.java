package org.hito.council.minutes;

import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Puts what members said against a draft when the body voted on it where its comments stand, so that chair and secretary attend to it. */
@Component
public class TakeRemarks {

    private final DraftTable table;
    private final CommentTable comments;

    TakeRemarks(DraftTable table, CommentTable comments) {
        this.table = table;
        this.comments = comments;
    }

    /** Minutes without words of their own have no place for it; there the vote tells. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void take(UUID minutes, UUID person, String text, Instant at) {
        table.point(minutes, DraftPoint.BESIDE)
                .ifPresent(point -> comments.add(new DraftComment(point.id(), person, text, at)));
    }
}
