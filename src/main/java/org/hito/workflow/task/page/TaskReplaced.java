package org.hito.workflow.task.page;

import org.hito.platform.problem.StateConflict;

/** Thrown if a submitted task was out of date, and the process has moved on to another (HTTP 409). */
final class TaskReplaced extends StateConflict {

    TaskReplaced(String messageKey) {
        super(messageKey);
    }

    @Override
    public String type() {
        return "task-replaced";
    }

    @Override
    public boolean countsAsRejection() {
        return false;
    }
}
