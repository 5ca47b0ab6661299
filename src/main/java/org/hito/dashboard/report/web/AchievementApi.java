package org.hito.dashboard.report.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.dashboard.report.AchievementLoader;
import org.hito.dashboard.report.ReportAchievements;
import org.hito.initiative.list.InitiativeFilterParams;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.HeavyRead;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for what firms gained from initiatives: sales, joint purchases and services. */
@RestController
class AchievementApi {

    static final String PERIOD =
            "`period` is `last-12-months` (the default), a year (`2026`), a half (`2026-H1`), a quarter (`2026-Q3`) or a month"
                    + " (`2026-09`). For other dates, send `from` and `to` instead.";

    private final AchievementLoader achievements;
    private final CommunityCalendar calendar;

    AchievementApi(AchievementLoader achievements, CommunityCalendar calendar) {
        this.achievements = achievements;
        this.calendar = calendar;
    }

    @GetMapping("/api/portfolio/achievements")
    @HeavyRead
    @Operation(
            summary = "Read the sales, joint purchases, firms served and business base of a period",
            description = PERIOD)
    ReportAchievements achievements(
            @ParameterObject InitiativeFilterParams filterParams, @ParameterObject ReportPeriodParams periodParams) {
        return achievements.of(filterParams.toFilter(), periodParams.toPeriod(calendar.today()));
    }
}
