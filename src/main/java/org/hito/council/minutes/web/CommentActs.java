package org.hito.council.minutes.web;

import java.util.UUID;
import org.hito.council.minutes.CommentOnDraft;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.ShareDraft;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.springframework.stereotype.Component;

/** Asking for comments and giving them, the same for page and interface. */
@Component
class CommentActs {

    private static final int LONGEST_COMMENT = 4_000;

    private final MinutesList minutes;
    private final ShareDraft share;
    private final CommentOnDraft comment;
    private final FormSubmission submission;
    private final CommunityCalendar calendar;

    CommentActs(
            MinutesList minutes,
            ShareDraft share,
            CommentOnDraft comment,
            FormSubmission submission,
            CommunityCalendar calendar) {
        this.minutes = minutes;
        this.share = share;
        this.comment = comment;
        this.submission = submission;
        this.calendar = calendar;
    }

    void share(UUID id, SentSharing sent) {
        minutes.visible(id);
        Act act = submission.act("share-minutes", sent.others());
        var until = act.day("until", sent.until(), calendar);
        act.refuseIfInvalid();
        share.execute(id, until);
    }

    void comment(UUID id, int number, SentComment sent) {
        minutes.visible(id);
        Act act = submission.act("comment-on-minutes", sent.others());
        String text = act.words("text", sent.text(), LONGEST_COMMENT);
        act.refuseIfInvalid();
        comment.execute(id, number, text);
    }
}
