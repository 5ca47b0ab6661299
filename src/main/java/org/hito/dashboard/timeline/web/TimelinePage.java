package org.hito.dashboard.timeline.web;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.hito.dashboard.timeline.Timeline;
import org.hito.dashboard.timeline.Timeline.Line;
import org.hito.initiative.list.InitiativeFilterParams;
import org.hito.initiative.list.InitiativeList.Filter;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The timeline page: each initiative's delay, forecast milestone dates and pending work. */
@Controller
class TimelinePage {

    /** The number of table rows that are not collapsed. */
    private static final int OPEN = 12;

    private static final Comparator<Line> LATEST_FIRST = Comparator.comparingInt(Line::lateBy)
            .thenComparingLong(it -> it.outlook().launch().daysLate())
            .reversed()
            .thenComparing(it -> it.initiative().name());

    private final Timeline timeline;
    private final CommunityCalendar calendar;
    private final Lists lists;

    TimelinePage(Timeline timeline, CommunityCalendar calendar, Lists lists) {
        this.timeline = timeline;
        this.calendar = calendar;
        this.lists = lists;
    }

    @GetMapping("/cockpit")
    String cockpit(
            InitiativeFilterParams filterParams, @RequestParam(required = false) @Nullable String after, Model model) {
        Filter filter = filterParams.toFilter();
        PageOf<Line> page = timeline.page(filter, after, PageLimit.DEFAULT, Timeline.Pending.BLOCKING);
        List<Line> lines = page.items().stream().sorted(LATEST_FIRST).toList();
        TimeAxis axis = new TimeAxis(TimelineBar.days(lines, calendar), calendar.today());
        RecordList<Line> list = lists.of("initiatives", lines).withoutExport();
        InitiativeFilterParams.addFieldsTo(list);
        list.addFiltersTo(model);
        model.addAttribute("filtered", !filter.equals(Filter.ALL));
        List<TimelineBar> ways =
                lines.stream().map(it -> TimelineBar.of(it, axis, calendar)).toList();
        model.addAttribute("ways", ways);
        model.addAttribute("first", ways.stream().limit(OPEN).toList());
        model.addAttribute("others", ways.stream().skip(OPEN).toList());
        model.addAttribute(
                "councils",
                lines.stream()
                        .map(Line::council)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList());
        model.addAttribute("ticks", axis.ticks());
        model.addAttribute("todayAt", axis.at(calendar.today()));
        model.addAttribute(
                "lateOnes", lines.stream().filter(it -> it.lateBy() > 0).count());
        model.addAttribute("next", page.next());
        model.addAttribute("whole", after == null && page.next() == null);
        return "dashboard/cockpit";
    }
}
