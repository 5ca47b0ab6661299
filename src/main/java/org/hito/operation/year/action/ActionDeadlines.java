package org.hito.operation.year.action;

import java.util.List;
import org.hito.operation.year.ReadableYearDeadlines;
import org.hito.workflow.deadline.Deadline;
import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/**
 * Supplies the end dates of a running annual plan's unfinished actions as deadlines. They link to the action's page for
 * users who report on it, and to the plan for other readers.
 */
@Component
class ActionDeadlines implements DeadlineSource {

    private final ReadableYearDeadlines readable;

    ActionDeadlines(ReadableYearDeadlines readable) {
        this.readable = readable;
    }

    @Override
    public String kind() {
        return "ACTION";
    }

    @Override
    public String rows() {
        return """
                SELECT a.id, a.ends_on AS day, a.name AS title, d.initiative,
                  '/initiatives/' || d.initiative || '/years/' || d.year || CASE WHEN %s THEN '/actions/' ELSE '#action-' END || a.id AS path
                FROM operation_action a JOIN operation_year d ON d.id = a.year
                WHERE a.status <> 'DONE' AND a.dropped_on IS NULL AND (a.year IN (SELECT id FROM operation_year WHERE status = 'APPROVED')) IS TRUE
                """.formatted(owners());
    }

    @Override
    public String readers() {
        return READERS;
    }

    @Override
    public String owners() {
        return DIRECTOR_AND_PROFESSIONAL;
    }

    @Override
    public List<Deadline> readable(List<Deadline> found) {
        return readable.of(found);
    }
}
