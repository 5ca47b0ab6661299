package org.hito.dashboard.report;

import java.util.List;
import org.hito.dashboard.goal.GoalProgress;

/**
 * The content of the management report on several initiatives, from which the PDF and the workbook are written.
 *
 * @param decisions the days whose decisions are listed
 */
public record Report(
        ReportPeriod period,
        ReportPeriod decisions,
        ExecutiveSummary summary,
        List<ReportChapter> chapters,
        ReportAchievements achievements,
        List<GoalProgress> goals) {}
