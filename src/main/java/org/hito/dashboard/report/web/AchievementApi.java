package org.hito.dashboard.report.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.LocalDate;
import org.hito.dashboard.report.AchievementLoader;
import org.hito.dashboard.report.ReportAchievements;
import org.hito.dashboard.report.ReportPeriod;
import org.hito.initiative.InitiativeList.Filter;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The report's achievements as JSON. */
@RestController
class AchievementApi {

    static final String PERIOD =
            "`period` is `last-12-months` (the default), a year (`2026`), a half (`2026-H1`), a quarter (`2026-Q3`) or a month"
                    + " (`2026-09`). For other dates, send `periodFrom` and `periodTo` instead.";

    private final AchievementLoader achievements;
    private final CommunityCalendar calendar;

    AchievementApi(AchievementLoader achievements, CommunityCalendar calendar) {
        this.achievements = achievements;
        this.calendar = calendar;
    }

    @GetMapping("/api/portfolio/achievements")
    @Operation(
            summary = "Read the sales, joint purchases, firms served and business base of a period",
            description = PERIOD)
    ReportAchievements achievements(
            @RequestParam(required = false) @Nullable String q,
            @RequestParam(required = false) @Nullable InitiativeStatus status,
            @RequestParam(required = false) @Nullable Phase phase,
            @RequestParam(defaultValue = "false") boolean late,
            @RequestParam(defaultValue = "false") boolean mine,
            @RequestParam(required = false) @Nullable String period,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
                    LocalDate periodFrom,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
                    LocalDate periodTo) {
        return achievements.of(
                new Filter(status, phase, q, late, mine),
                ReportPeriod.of(period, periodFrom, periodTo, calendar.today()));
    }
}
