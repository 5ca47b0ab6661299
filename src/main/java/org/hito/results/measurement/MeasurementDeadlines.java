package org.hito.results.measurement;

import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/**
 * Supplies the due date of each indicator's next measurement to the calendar and the task list. Once it is overdue, the
 * people who record it see a task instead.
 */
@Component
class MeasurementDeadlines implements DeadlineSource {

    @Override
    public String kind() {
        return "MEASUREMENT";
    }

    @Override
    public String rows() {
        return """
                SELECT n.indicator AS id, n.due AS day, r.name AS title, r.initiative, '/indicators/' || r.id AS path, r.responsible,
                  EXISTS (SELECT 1 FROM results_late_measurement l WHERE l.indicator = n.indicator) AS has_task
                FROM results_next_measurement n JOIN results_indicator r ON r.id = n.indicator
                """;
    }

    @Override
    public String readers() {
        return READERS + " AND i.status = 'OPERATING' AND NOT (d.has_task AND " + DIRECTOR_AND_PROFESSIONAL + ")";
    }

    @Override
    public String owners() {
        // The first condition is evaluated once, so a user without indicators reads no rows.
        return "(SELECT responsible FROM results_indicator WHERE responsible >= :person ORDER BY responsible LIMIT 1) = :person"
                + " AND d.responsible = :person AND i.status = 'OPERATING' AND NOT d.has_task AND " + TEAM;
    }
}
