package org.hito.dashboard.calendar.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.hito.dashboard.calendar.CalendarItems;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for calendar entries. */
@RestController
@RequestMapping("/api/calendar")
class CalendarApi {

    /** The longest range allowed. A longer one would amount to a full export. */
    private static final int YEARS = 2;

    /**
     * @param kind SESSION, MILESTONE, LAUNCH, VOTE, CONDITION, REVIEW, ENCOUNTER, TASK, or the kind of a deadline, such as ACTION, PLEDGE or
     *     PAYMENT; more values may be added
     * @param at the start time or deadline; null for an all-day entry
     * @param path the page that the entry links to
     */
    @Schema(name = "DatedJson")
    record CalendarItemJson(
            String kind,
            LocalDate day,
            @Nullable Instant at,
            @Nullable Instant until,
            String title,
            String path,
            boolean over,
            boolean overdue) {}

    private final CalendarItems calendarItems;
    private final CommunityCalendar calendar;

    CalendarApi(CalendarItems calendarItems, CommunityCalendar calendar) {
        this.calendarItems = calendarItems;
        this.calendar = calendar;
    }

    @GetMapping
    @Operation(
            summary = "List your calendar entries between two dates",
            description = "`from` and `to` are inclusive dates. The range is at most two years.")
    PageOf<CalendarItemJson> between(
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate to) {
        if (from.isBefore(to.minusYears(YEARS))) {
            throw new BadInput("problem.calendar-too-long", YEARS);
        }
        List<CalendarItemJson> found = calendarItems.between(from, to).stream()
                .map(it -> new CalendarItemJson(
                        it.type(),
                        it.day(),
                        it.at(),
                        it.until(),
                        it.title(),
                        it.path(),
                        it.over(),
                        it.overdue(calendar.today())))
                .toList();
        return new PageOf<>(found, null);
    }
}
