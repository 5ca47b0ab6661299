package org.hito.operation.continuity;

import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/** The end of a recorded policy, plan or government that backs an initiative. When it is near, the director has a task instead. */
@Component
class BackingDeadlines implements DeadlineSource {

    @Override
    public String kind() {
        return "BACKING";
    }

    @Override
    public String rows() {
        return """
                SELECT b.id, b.ends AS day, b.name AS title, b.initiative, '/initiatives/' || b.initiative || '/continuity' AS path,
                  EXISTS (SELECT 1 FROM operation_coming_end e WHERE e.backing = b.id) AS has_task
                FROM operation_backing b
                """;
    }

    @Override
    public String readers() {
        return READERS + " AND NOT (d.has_task AND " + DIRECTOR + ")";
    }

    @Override
    public String owners() {
        return NOBODY;
    }

    @Override
    public boolean expires() {
        return true;
    }
}
