package org.hito.council.minutes;

import java.util.List;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Drafts whose day for comments has passed, so that they wait for their approval; for whoever tells of it. */
@Component
public class CommentsOver {

    private final CommentTable table;
    private final CommunityCalendar calendar;

    CommentsOver(CommentTable table, CommunityCalendar calendar) {
        this.table = table;
        this.calendar = calendar;
    }

    public List<Sharing> all() {
        return table.sharedUntilBefore(calendar.today());
    }
}
