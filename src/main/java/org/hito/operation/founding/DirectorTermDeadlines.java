package org.hito.operation.founding;

import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/**
 * Supplies the end of each director's term of office as a deadline for the calendar. It is not listed as pending work,
 * because a workflow task for the next appointment opens in time.
 */
@Component
class DirectorTermDeadlines implements DeadlineSource {

    @Override
    public String kind() {
        return "DIRECTOR_TERM";
    }

    @Override
    public String rows() {
        return """
                SELECT a.id, a.until AS day, (SELECT p.display_name FROM person_view p WHERE p.id = a.person) AS title, a.initiative,
                  '/initiatives/' || a.initiative || '/founding' AS path
                FROM operation_appointment a
                WHERE NOT EXISTS (SELECT 1 FROM operation_appointment later WHERE later.initiative = a.initiative AND later.recorded_at > a.recorded_at)
                """;
    }

    @Override
    public String readers() {
        return READERS;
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
