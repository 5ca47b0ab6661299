package org.hito.dashboard.report.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.dashboard.report.IndicatorChartBuilder;
import org.hito.dashboard.report.PeriodChoices;
import org.hito.dashboard.report.ReportAchievements;
import org.hito.dashboard.report.ReportLoader;
import org.hito.dashboard.report.ReportPeriod;
import org.hito.dashboard.timeline.Timeline;
import org.hito.initiative.list.InitiativeFilterParams;
import org.hito.initiative.list.InitiativeList.Filter;
import org.hito.operation.commentary.ReportComments;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.lock.HeavyRead;
import org.hito.platform.problem.BadInput;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** The Reports page: the executive summary of the initiatives that the user may read, and the downloads. */
@Controller
class SummaryPage {

    private static final int INITIATIVES = 25;

    /** A summary of several initiatives shows the first two charts of each, up to this number. */
    private static final int CHARTS = 4;

    record InitiativeChart(ReportAchievements.Item initiative, IndicatorChartBuilder.Figure figure) {}

    private final ReportLoader reportLoader;
    private final PeriodChoices choices;
    private final IndicatorChartBuilder indicatorChartBuilder;
    private final ReportComments comments;
    private final CommunityCalendar calendar;
    private final CommunityProfile community;

    SummaryPage(
            ReportLoader reportLoader,
            PeriodChoices choices,
            IndicatorChartBuilder indicatorChartBuilder,
            ReportComments comments,
            CommunityCalendar calendar,
            CommunityProfile community) {
        this.reportLoader = reportLoader;
        this.choices = choices;
        this.indicatorChartBuilder = indicatorChartBuilder;
        this.comments = comments;
        this.calendar = calendar;
        this.community = community;
    }

    @GetMapping("/reports")
    @HeavyRead
    String summary(
            InitiativeFilterParams filterParams,
            ReportPeriodParams periodParams,
            HttpServletResponse response,
            Model model) {
        Filter filter = filterParams.toFilter();
        ReportPeriod covered;
        try {
            covered = periodParams.toPeriod(calendar.today());
        } catch (BadInput invalid) {
            response.setStatus(invalid.status().value());
            model.addAttribute("periodError", invalid);
            covered = ReportPeriod.of(null, null, null, calendar.today());
        }
        ReportLoader.Preview preview = reportLoader.preview(filter, INITIATIVES, covered);
        model.addAttribute("period", covered);
        model.addAttribute("periods", choices.around(covered, calendar.today()));
        model.addAttribute("periodFrom", Objects.requireNonNullElse(periodParams.from(), covered.from()));
        model.addAttribute("periodTo", Objects.requireNonNullElse(periodParams.to(), covered.to()));
        model.addAttribute("periodQuery", covered.query());
        model.addAttribute("achievements", preview.achievements());
        List<InitiativeChart> charts = charts(preview);
        model.addAttribute("firstChart", charts.stream().limit(1).toList());
        model.addAttribute("moreCharts", charts.stream().skip(1).toList());
        model.addAttribute("hasLogo", !community.logo().isEmpty());
        addComments(preview, model);
        model.addAttribute("filter", filter);
        model.addAttribute("filtered", !filter.equals(Filter.ALL));
        model.addAttribute("summary", preview.summary());
        model.addAttribute("goals", preview.goals());
        model.addAttribute("complete", preview.complete());
        model.addAttribute("today", calendar.today());
        return "dashboard/report/summary";
    }

    private void addComments(ReportLoader.Preview preview, Model model) {
        List<ReportAchievements.Item> items = preview.achievements().initiatives();
        Set<UUID> writable = comments.writable(preview.summary().lines().stream()
                .map(Timeline.Line::initiative)
                .toList());
        model.addAttribute("writable", writable);
        model.addAttribute(
                "commented", items.stream().filter(it -> it.comment() != null).toList());
        model.addAttribute(
                "commentable",
                items.stream().filter(it -> writable.contains(it.id())).toList());
    }

    private List<InitiativeChart> charts(ReportLoader.Preview preview) {
        List<ReportAchievements.Item> items = preview.achievements().initiatives();
        if (items.size() == 1) {
            return charts(preview, items.get(0)).toList();
        }
        return items.stream()
                .flatMap(it -> charts(preview, it).limit(2))
                .limit(CHARTS)
                .toList();
    }

    private Stream<InitiativeChart> charts(ReportLoader.Preview preview, ReportAchievements.Item item) {
        return indicatorChartBuilder.of(preview.indicators().getOrDefault(item.id(), List.of())).stream()
                .map(it -> new InitiativeChart(item, it));
    }
}
