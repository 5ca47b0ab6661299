package org.hito.project;

/** The permanent names of this module's audit events. */
public final class ProjectAuditEvents {

    public static final String ANNULLED = "project.annulled";
    public static final String BEFORE_COUNCIL = "project.before-council";
    public static final String CORRECTED = "project.corrected";
    public static final String ENDED_WITH_INITIATIVE = "project.ended-with-initiative";
    public static final String FINISHED_ELSEWHERE = "project.finished-elsewhere";
    public static final String FLAGS_ANSWERED = "project.flags-answered";
    public static final String FORMULATED = "project.formulated";
    public static final String GATE_ASSESSED = "project.gate-assessed";
    public static final String GATE_DECIDED = "project.gate-decided";
    public static final String GATE_PASSED_ON = "project.gate-passed-on";
    public static final String GROUP_ANNULLED = "project.group-annulled";
    public static final String GROUP_CHANGED = "project.group-changed";
    public static final String GROUP_CLOSED = "project.group-closed";
    public static final String GROUP_FORMED = "project.group-formed";
    public static final String HANDED_OVER = "project.handed-over";
    public static final String IDEA_REVISED = "project.idea-revised";
    public static final String IMPORT_REVERSED = "project.import-reversed";
    public static final String IMPORTED = "project.imported";
    public static final String MONEY_FREED = "project.money-freed";
    public static final String MONEY_STOPPED = "project.money-stopped";
    public static final String NOT_SHARED = "project.not-shared";
    public static final String PROGRESS_REPORTED = "project.progress-reported";
    public static final String PROPOSED = "project.proposed";
    public static final String PUT_OFF = "project.put-off";
    public static final String REOPENED = "project.reopened";
    public static final String RESULTS_REPORTED = "project.results-reported";
    public static final String RESUMED = "project.resumed";
    public static final String SCOPE_CLEAR = "project.scope-clear";
    public static final String SCOPE_FLAGGED = "project.scope-flagged";
    public static final String SCREENED = "project.screened";
    public static final String SHARED = "project.shared";
    public static final String STAGE_ENTERED = "project.stage-entered";
    public static final String STOP_LESS = "project.stop-less";
    public static final String STOP_OVER = "project.stop-over";
    public static final String SUBMISSION_RECALLED = "project.submission-recalled";
    public static final String TAKEN_UP = "project.taken-up";

    private ProjectAuditEvents() {}
}
