package org.hito.workflow.teamwork;

import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/** Supplies the due dates of open to-dos to the calendar and the task list. */
@Component
class TodoDeadlines implements DeadlineSource {

    @Override
    public String kind() {
        return "TODO";
    }

    @Override
    public String rows() {
        return """
                SELECT id, due AS day, title, initiative, assignee,
                  coalesce('/initiatives/' || initiative || '/steps/' || step, '/todos/' || id) AS path
                FROM inbox_todo WHERE NOT done
                """;
    }

    @Override
    public String readers() {
        return TEAM_AND_AUDITORS;
    }

    @Override
    public String owners() {
        return "d.assignee = :person AND " + TEAM;
    }

    @Override
    public boolean waits() {
        return false;
    }
}
