package org.hito.dashboard.status;

/**
 * The kinds of problem that lower an initiative's status, such as an overdue milestone or a funding gap. Customised DMN
 * decision tables refer to these names, so never rename one.
 */
enum Signal {
    MILESTONE_OVERDUE(Dimension.SCHEDULE),
    ANNUAL_REPORT_OVERDUE(Dimension.SCHEDULE),
    QUARTERLY_REPORT_OVERDUE(Dimension.SCHEDULE),
    ANNUAL_PLAN_OVERDUE(Dimension.SCHEDULE),
    STEP_OVERDUE(Dimension.SCHEDULE),
    TASK_OVERDUE(Dimension.SCHEDULE),
    VOTE_LAPSED(Dimension.SCHEDULE),
    MILESTONE_POSTPONED(Dimension.SCHEDULE),
    MILESTONE_EXPECTED_LATE(Dimension.SCHEDULE),
    INITIATIVE_ON_HOLD(Dimension.SCHEDULE),
    ACTION_OVERDUE(Dimension.PLAN),
    ACTION_POSTPONED(Dimension.PLAN),
    ACTION_NOT_STARTED(Dimension.PLAN),
    INDICATOR_OFF_TARGET(Dimension.RESULTS),
    INDICATOR_BEHIND(Dimension.RESULTS),
    MEASUREMENT_OVERDUE(Dimension.RESULTS),
    PLEDGE_OVERDUE(Dimension.FUNDING),
    FUNDING_GAP(Dimension.FUNDING),
    GATE_OVERDUE(Dimension.PROJECTS),
    DELIVERABLE_OVERDUE(Dimension.PROJECTS),
    FUNDS_FROZEN(Dimension.PROJECTS),
    PROJECT_TASK_OVERDUE(Dimension.PROJECTS);

    private final Dimension dimension;

    Signal(Dimension dimension) {
        this.dimension = dimension;
    }

    Dimension dimension() {
        return dimension;
    }
}
