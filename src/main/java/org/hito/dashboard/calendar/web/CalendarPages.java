package org.hito.dashboard.calendar.web;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import org.hito.dashboard.calendar.CalendarItem;
import org.hito.dashboard.calendar.CalendarItems;
import org.hito.identity.token.CalendarFeedTokens;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.download.ListExport;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The monthly calendar page, which also offers the user's calendar feed. */
@Controller
@RequestMapping("/calendar")
class CalendarPages {

    private static final int LAST_YEAR = 9998;

    /** Hito's own choice: the number of entries shown per day before a link to the whole day. */
    private static final int MOST = 10;

    /** Hito's own choice: the page size for the entries of one day. */
    private static final int OF_DAY = 200;

    /** Overdue items above the current month, until the user asks for all. */
    private static final int OVERDUE = 15;

    private final CalendarItems calendarItems;
    private final CalendarFeedTokens feedTokens;
    private final CommunityCalendar calendar;
    private final WorkingDays workingDays;

    CalendarPages(
            CalendarItems calendarItems,
            CalendarFeedTokens feedTokens,
            CommunityCalendar calendar,
            WorkingDays workingDays) {
        this.calendarItems = calendarItems;
        this.feedTokens = feedTokens;
        this.calendar = calendar;
        this.workingDays = workingDays;
    }

    /**
     * @param day if given, only this day is shown, with all its entries
     * @param after the number of that day's entries to skip
     */
    @GetMapping
    String month(
            @RequestParam(required = false) @Nullable YearMonth month,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate day,
            @RequestParam(defaultValue = "false") boolean list,
            @RequestParam(defaultValue = "0") int after,
            @RequestParam(defaultValue = "false") boolean allOverdue,
            Locale language,
            Model model) {
        YearMonth shown = day != null ? YearMonth.from(day) : month == null ? YearMonth.from(calendar.today()) : month;
        if (shown.getYear() < 1 || shown.getYear() > LAST_YEAR) {
            throw new BadInput("problem.bad-day", "month");
        }
        int seen = day == null ? 0 : Math.max(0, after);
        int most = day == null ? MOST : OF_DAY;
        // load one extra entry to detect a next page
        List<CalendarItem> found = calendarItems.between(
                day == null ? CalendarMonth.first(shown) : day,
                day == null ? CalendarMonth.last(shown) : day,
                seen + most + 1);
        model.addAttribute(
                "shown",
                CalendarMonth.of(
                        shown,
                        found.subList(Math.min(seen, found.size()), found.size()),
                        calendar.today(),
                        workingDays::isWorkingDay,
                        language));
        model.addAttribute("list", list || day != null);
        int overdueLimit = allOverdue ? OF_DAY : OVERDUE;
        List<CalendarItem> overdue = day == null && shown.equals(YearMonth.from(calendar.today()))
                ? calendarItems.overdueBefore(shown.atDay(1), overdueLimit + 1)
                : List.of();
        model.addAttribute("overdue", overdue.stream().limit(overdueLimit).toList());
        model.addAttribute("moreOverdue", overdue.size() > overdueLimit);
        model.addAttribute("allOverdue", allOverdue);
        model.addAttribute("today", calendar.today());
        model.addAttribute("most", most);
        model.addAttribute("next", day != null && found.size() > seen + most ? String.valueOf(seen + most) : null);
        model.addAttribute("since", feedTokens.createdAt().orElse(null));
        offerExport(model, day == null ? shown.atDay(1) : day, day == null ? shown.atEndOfMonth() : day);
        return "dashboard/calendar";
    }

    private void offerExport(Model model, LocalDate from, LocalDate to) {
        ListExport.offer(model, "calendar", next -> new PageOf<>(calendarItems.between(from, to), null))
                .column("date", CalendarItem::day)
                .column("kind", it -> ListExport.text(it.label()))
                .column("title", CalendarItem::title)
                .column("done", CalendarItem::over);
    }
}
