package org.hito.operation;

/** The permanent names of this module's audit events. */
public final class OperationAuditEvents {

    public static final String ACTION_ADDED = "operation.action-added";
    public static final String ACTION_ANNULLED = "operation.action-annulled";
    public static final String ACTION_DID_NOT_WAIT = "operation.action-did-not-wait";
    public static final String ACTION_DROPPED = "operation.action-dropped";
    public static final String ACTION_HANDED_OVER = "operation.action-handed-over";
    public static final String ACTION_LINK_MADE = "operation.action-link-made";
    public static final String ACTION_LINK_WITHDRAWN = "operation.action-link-withdrawn";
    public static final String ACTION_RELEASED = "operation.action-released";
    public static final String ACTION_TOLD = "operation.action-told";
    public static final String ACTION_TOLD_BY_OWNER = "operation.action-told-by-owner";
    public static final String ADVISERS_NAMED = "operation.advisers-named";
    public static final String AGREEMENT_SIGNED = "operation.agreement-signed";
    public static final String AGREEMENT_WRITTEN = "operation.agreement-written";
    public static final String BACKING_ADDED = "operation.backing-added";
    public static final String BACKING_ANNULLED = "operation.backing-annulled";
    public static final String BACKING_PREPARED = "operation.backing-prepared";
    public static final String COMMUNICATED = "operation.communicated";
    public static final String COMMUNICATION_ANNULLED = "operation.communication-annulled";
    public static final String COMMUNICATION_CORRECTED = "operation.communication-corrected";
    public static final String GOAL_ADDED = "operation.goal-added";
    public static final String GOAL_ANNULLED = "operation.goal-annulled";
    public static final String GOAL_CORRECTED = "operation.goal-corrected";
    public static final String GOAL_EDITED = "operation.goal-edited";
    public static final String GOAL_LINKED = "operation.goal-linked";
    public static final String GOAL_RESTORED = "operation.goal-restored";
    public static final String GOAL_RETIRED = "operation.goal-retired";
    public static final String GOAL_UNLINKED = "operation.goal-unlinked";
    public static final String GROUPS_FOUNDED = "operation.groups-founded";
    public static final String LETTER_AMENDED = "operation.letter-amended";
    public static final String LETTER_ANNULLED = "operation.letter-annulled";
    public static final String LETTER_CORRECTED = "operation.letter-corrected";
    public static final String LETTER_FILED = "operation.letter-filed";
    public static final String LETTER_REMOVED = "operation.letter-removed";
    public static final String PLANNING_REMINDED = "operation.planning-reminded";
    public static final String REPORT_COMMENT_ANNULLED = "operation.report-comment-annulled";
    public static final String REPORT_COMMENT_CORRECTED = "operation.report-comment-corrected";
    public static final String REPORT_COMMENT_WRITTEN = "operation.report-comment-written";
    public static final String REPRESENTATION_CHANGED = "operation.representation-changed";
    public static final String REPRESENTATION_RECORDED = "operation.representation-recorded";
    public static final String YEAR_AMENDED = "operation.year-amended";
    public static final String YEAR_BEGUN = "operation.year-begun";
    public static final String YEAR_CLOSED = "operation.year-closed";
    public static final String YEAR_DECIDED = "operation.year-decided";
    public static final String YEAR_DISCARDED = "operation.year-discarded";
    public static final String YEAR_ENDED = "operation.year-ended";
    public static final String YEAR_IMPORTED = "operation.year-imported";
    public static final String YEAR_PERIODS_CHANGED = "operation.year-periods-changed";
    public static final String YEAR_PLAN_RECALLED = "operation.year-plan-recalled";
    public static final String YEAR_REMOVED = "operation.year-removed";
    public static final String YEAR_REPORT_RECALLED = "operation.year-report-recalled";

    private OperationAuditEvents() {}
}
