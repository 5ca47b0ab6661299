package org.hito.workflow.migration;

/**
 * One effect of migrating an initiative to new process models, such as an added task or a changed due date, described
 * for the user.
 *
 * @param element the id of a diagram element, or the key of a process
 * @param text names steps and people, but never the content of a form
 */
public record MigrationChange(Kind kind, String element, String text) {

    /** In the order in which changes are listed. */
    public enum Kind {
        BLOCKED,
        STEP_SKIPPED,
        TASK_REMOVED,
        TASK_ADDED,
        TASK_RENAMED,
        FORM_CHANGED,
        HOLDERS_CHANGED,
        DUE_DATE_CHANGED,
        DRAFT_CHANGED,
        DRAFT_KEPT,
        TIMER_CHANGED,
        VOTE_UNCHANGED,
        PROCESS_MIGRATED
    }
}
