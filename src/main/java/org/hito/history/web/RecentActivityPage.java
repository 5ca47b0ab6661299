package org.hito.history.web;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.history.ActivityFeed;
import org.hito.history.ActivityFeed.Activity;
import org.hito.history.ActivityFeed.Filter;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.ListExport;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The page of a team's recent activity across its initiatives, filtered by person, initiative and dates. */
@Controller
class RecentActivityPage {

    private static final int DAYS = 7;

    private final ActivityFeed activityFeed;
    private final CommunityCalendar calendar;

    RecentActivityPage(ActivityFeed activityFeed, CommunityCalendar calendar) {
        this.activityFeed = activityFeed;
        this.calendar = calendar;
    }

    /** A history line with the name of its initiative. */
    record ActivityLine(HistoryLine line, String initiative) {

        static ActivityLine of(Activity it) {
            String path = "/initiatives/" + it.initiative() + "/history/"
                    + it.told().entry().seq();
            return new ActivityLine(HistoryLine.of(it.told(), path), it.name());
        }
    }

    @GetMapping("/lately")
    String lately(
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable UUID person,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to,
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        LocalDate last = to == null ? calendar.today() : to;
        Filter filter = new Filter(initiative, person, from == null ? last.minusDays(DAYS) : from, last);
        InitiativeChoice among = activityFeed.initiatives(initiative, called);
        PageOf<Activity> page = activityFeed.page(filter, after);
        model.addAttribute("asked", filter);
        model.addAttribute(
                "filtered",
                initiative != null
                        || person != null
                        || from != null
                        || to != null
                        || called != null && !called.isBlank());
        model.addAttribute("initiatives", among);
        model.addAttribute("people", FilterOption.of(activityFeed.people(among)));
        model.addAttribute("lines", page.items().stream().map(ActivityLine::of).toList());
        model.addAttribute("next", page.next());
        ListExport.offer(
                        model,
                        "history",
                        next -> activityFeed.page(filter, next).map(ActivityLine::of))
                .column("date", it -> it.line().at())
                .column("initiative", it -> it.initiative())
                .column("person", it -> it.line().who())
                .column("description", it -> it.line().text());
        return "history/lately";
    }
}
