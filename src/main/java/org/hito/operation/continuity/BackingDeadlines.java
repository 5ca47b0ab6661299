package org.hito.operation.continuity;

import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/**
 * Supplies, as deadlines, the end dates of the policies, plans and governments that back an initiative. A deadline is hidden
 * from the director once they have a task to prepare for it.
 */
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
