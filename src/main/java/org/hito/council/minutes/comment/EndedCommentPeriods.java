package org.hito.council.minutes.comment;

import java.util.List;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Finds the draft minutes whose comment period has ended and that now await approval, for notifications. */
@Component
public class EndedCommentPeriods {

    private final CommentTable table;
    private final CommunityCalendar calendar;

    EndedCommentPeriods(CommentTable table, CommunityCalendar calendar) {
        this.table = table;
        this.calendar = calendar;
    }

    public List<CommentPeriod> all() {
        return table.sharedUntilBefore(calendar.today());
    }
}
