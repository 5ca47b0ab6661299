package org.hito.dashboard.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.council.condition.ConditionList;
import org.hito.dashboard.calendar.CalendarItem.Kind;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.deadline.Deadlines;
import org.hito.workflow.task.MyTasks;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Loads the calendar entries in a date range that the current user may see. */
@Component
public class CalendarItems {

    /** Tasks that are left out, because votes and conditions have calendar entries of their own. */
    private static final Set<String> TOLD = Set.of("vote-on-milestone", "choose-among", "meet-condition");

    private final MilestoneCalendarItems milestones;
    private final VoteCalendarItems voteCalendarItems;
    private final SessionCalendarItems sessionCalendarItems;
    private final ConditionList conditions;
    private final FirmEventCalendarItems firmEvents;
    private final MyTasks tasks;
    private final CommunityCalendar calendar;
    private final MessageSource messages;
    private final Deadlines deadlines;

    CalendarItems(
            MilestoneCalendarItems milestones,
            VoteCalendarItems voteCalendarItems,
            SessionCalendarItems sessionCalendarItems,
            ConditionList conditions,
            FirmEventCalendarItems firmEvents,
            MyTasks tasks,
            CommunityCalendar calendar,
            MessageSource messages,
            Deadlines deadlines) {
        this.milestones = milestones;
        this.voteCalendarItems = voteCalendarItems;
        this.sessionCalendarItems = sessionCalendarItems;
        this.conditions = conditions;
        this.firmEvents = firmEvents;
        this.tasks = tasks;
        this.calendar = calendar;
        this.messages = messages;
        this.deadlines = deadlines;
    }

    /** Returns the entries ordered by day. Both dates are inclusive. */
    @Transactional(readOnly = true)
    public List<CalendarItem> between(LocalDate from, LocalDate to) {
        List<Instant> span = List.of(calendar.startOf(from), calendar.startOf(to.plusDays(1)));
        return of(
                CalendarQuery.unlimited(from, to),
                tasks.ofDays(span, TOLD, Integer.MAX_VALUE).stream().map(this::task));
    }

    /**
     * Returns the entries for a page that shows only the first few of each day.
     *
     * @param most the maximum number of tasks per day
     */
    @Transactional(readOnly = true)
    public List<CalendarItem> between(LocalDate from, LocalDate to, int most) {
        List<Instant> days =
                from.datesUntil(to.plusDays(2)).map(calendar::startOf).toList();
        return of(
                new CalendarQuery(from, to, most, true),
                tasks.ofDays(days, TOLD, most).stream().map(this::task));
    }

    /** What was due before a day and is still open, the oldest first. The day must not be after today. */
    @Transactional(readOnly = true)
    public List<CalendarItem> overdueBefore(LocalDate day, int limit) {
        CalendarQuery days = CalendarQuery.until(day.minusDays(1), limit);
        List<Instant> span = List.of(calendar.startOf(days.from()), calendar.startOf(day));
        return Stream.of(
                        milestones.unapproved(days),
                        conditions(days),
                        voteCalendarItems.reviews(days),
                        deadlines.overdue(days.to(), limit).stream().map(CalendarItem::of),
                        tasks.ofDays(span, TOLD, limit).stream().map(this::task))
                .flatMap(it -> it)
                .filter(it -> it.day().isBefore(day))
                .sorted(Comparator.comparing(CalendarItem::day).thenComparing(CalendarItem::title))
                .limit(limit)
                .toList();
    }

    private List<CalendarItem> of(CalendarQuery days, Stream<CalendarItem> tasks) {
        LocalDate from = days.from();
        LocalDate to = days.to();
        return Stream.of(
                        milestones.of(days),
                        voteCalendarItems.votes(days),
                        sessionCalendarItems.of(days),
                        conditions(days),
                        voteCalendarItems.reviews(days),
                        deadlines.within(days.firstDays(), days.lastDays(), days.most()).stream()
                                .map(CalendarItem::of),
                        firmEvents.between(from, to),
                        tasks)
                .flatMap(it -> it)
                .filter(it -> !it.day().isBefore(from) && !it.day().isAfter(to))
                .sorted(Comparator.comparing(CalendarItem::day)
                        .thenComparing(CalendarItem::at, Comparator.nullsFirst(Comparator.naturalOrder()))
                        .thenComparing(CalendarItem::kind)
                        .thenComparing(CalendarItem::title))
                .toList();
    }

    private Stream<CalendarItem> conditions(CalendarQuery days) {
        return conditions.pending(days.firstDays(), days.lastDays(), days.most()).stream()
                .map(it ->
                        allDayEntry(Kind.CONDITION, it.id().toString(), it.due(), it.text(), "/conditions/" + it.id()));
    }

    private CalendarItem task(MyTasks.TaskView it) {
        return timedEntry(
                Kind.TASK,
                "task-" + it.id(),
                Objects.requireNonNull(it.due()),
                it.about().isEmpty() ? it.name() : it.name() + ": " + it.about(),
                "/tasks/" + it.id());
    }

    private CalendarItem timedEntry(Kind kind, String id, Instant due, String title, String path) {
        return new CalendarItem(kind, id, calendar.dayOf(due), due, null, title, path, false);
    }

    private static CalendarItem allDayEntry(Kind kind, String id, LocalDate day, String title, String path) {
        return new CalendarItem(kind, id, day, null, null, title, path, false);
    }

    /** Returns the entry's kind and title as one line. */
    public String summary(CalendarItem it) {
        if (it.deadline() != null) {
            return messages.getMessage(it.label(), null, LocaleContextHolder.getLocale()) + ": " + it.title();
        }
        return messages.getMessage(
                "portfolio.calendar.said." + it.kind(), new Object[] {it.title()}, LocaleContextHolder.getLocale());
    }
}
