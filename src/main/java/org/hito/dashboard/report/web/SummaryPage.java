package org.hito.dashboard.report.web;

import org.hito.dashboard.goal.GoalReport;
import org.hito.dashboard.report.GatherReport;
import org.hito.initiative.InitiativeList.Filter;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The Reports page: the executive summary of the initiatives that the user may read, and the downloads. */
@Controller
class SummaryPage {

    private static final int INITIATIVES = 25;

    private final GatherReport gather;
    private final GoalReport goalReport;
    private final CommunityCalendar calendar;

    SummaryPage(GatherReport gather, GoalReport goalReport, CommunityCalendar calendar) {
        this.gather = gather;
        this.goalReport = goalReport;
        this.calendar = calendar;
    }

    @GetMapping("/reports")
    String summary(
            @RequestParam(required = false) @Nullable String q,
            @RequestParam(required = false) @Nullable InitiativeStatus status,
            @RequestParam(required = false) @Nullable Phase phase,
            @RequestParam(defaultValue = "false") boolean late,
            @RequestParam(defaultValue = "false") boolean mine,
            Model model) {
        Filter filter = new Filter(status, phase, q, late, mine);
        GatherReport.Preview preview =
                gather.preview(filter, INITIATIVES, calendar.today().getYear());
        model.addAttribute("filter", filter);
        model.addAttribute("filtered", !filter.equals(Filter.ALL));
        model.addAttribute("summary", preview.summary());
        model.addAttribute(
                "goals",
                goalReport.of(preview.summary().lines().stream()
                        .map(it -> it.initiative().id())
                        .toList()));
        model.addAttribute("complete", preview.complete());
        model.addAttribute("today", calendar.today());
        return "report/summary";
    }
}
