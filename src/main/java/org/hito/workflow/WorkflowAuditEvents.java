package org.hito.workflow;

/** The permanent names of this module's audit events. */
public final class WorkflowAuditEvents {

    /** Holds the rows of the engine's history that existed before the audit log recorded it. */
    public static final String AUDIT_EARLIER_STEPS_RECORDED = "audit.earlier-steps-recorded";

    public static final String EXTERNAL_TASK_COMPLETED = "external-task.completed";
    public static final String EXTERNAL_TASK_FAILED = "external-task.failed";
    public static final String EXTERNAL_TASK_FETCHED = "external-task.fetched";
    public static final String EXTERNAL_TASK_REJECTED = "external-task.rejected";

    public static final String INITIATIVE_PROCESS_MIGRATED = "initiative.process-migrated";
    public static final String INITIATIVE_STEP_WAIVED = "initiative.step-waived";

    public static final String JOB_STUCK = "job.stuck";

    public static final String MODEL_DEPLOYED = "model.deployed";
    public static final String MODEL_FAILED = "model.failed";
    public static final String MODEL_SEALED = "model.sealed";

    public static final String PROCESS_TABLE_EVALUATED = "process.table-evaluated";

    public static final String TASK_ASKED_AGAIN = "task.asked-again";
    public static final String TASK_CLAIMED = "task.claimed";
    public static final String TASK_COMMENT_ADDED = "task.comment-added";
    public static final String TASK_COMMENT_ANNULLED = "task.comment-annulled";
    public static final String TASK_COMMENT_CORRECTED = "task.comment-corrected";
    public static final String TASK_CORRECTED = "task.corrected";
    public static final String TASK_CREATED = "task.created";
    public static final String TASK_GIVEN_BACK = "task.given-back";
    public static final String TASK_GROUP_CHANGED = "task.group-changed";
    public static final String TASK_GROUP_CREATED = "task.group-created";
    public static final String TASK_GROUP_DELETED = "task.group-deleted";
    public static final String TASK_HANDED_OVER = "task.handed-over";
    public static final String TASK_REASSIGNED = "task.reassigned";
    public static final String TASK_RELEASED = "task.released";
    public static final String TASK_REMINDER_SENT = "task.reminder-sent";
    public static final String TASK_SENT_TO_DIRECTOR = "task.sent-to-director";
    public static final String TASK_STEP_REMINDED = "task.step-reminded";
    public static final String TASK_SUBMITTED = "task.submitted";
    public static final String TASK_TODO_ADDED = "task.todo-added";
    public static final String TASK_TODO_ANNULLED = "task.todo-annulled";
    public static final String TASK_TODO_COMPLETED = "task.todo-completed";
    public static final String TASK_TODO_CORRECTED = "task.todo-corrected";
    public static final String TASK_TODO_EDITED = "task.todo-edited";
    public static final String TASK_TODO_REOPENED = "task.todo-reopened";

    public static final String STEP_FAILED = "upkeep.step-failed";

    private WorkflowAuditEvents() {}
}
