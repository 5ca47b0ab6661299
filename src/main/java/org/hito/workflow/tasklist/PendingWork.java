package org.hito.workflow.tasklist;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.deadline.Deadline;
import org.hito.workflow.deadline.Deadlines;
import org.hito.workflow.deadline.Urgency;
import org.hito.workflow.task.MyTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Merges the current user's tasks and deadlines by due date. The cursor holds the position in each of the two lists. */
@Component
public class PendingWork {

    private static final String TASK = "TASK";

    static final Comparator<PendingItem> BY_DUE_DATE =
            Comparator.comparing(it -> Objects.requireNonNullElse(it.due(), LocalDate.MAX));

    /** @param position the cursor after this item in its own list */
    private record Entry(PendingItem item, Cursor position) {}

    private final MyTasks tasks;
    private final Deadlines deadlines;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final OpenStepFinder stepFinder;

    PendingWork(
            MyTasks tasks, Deadlines deadlines, CommunityCalendar calendar, Clock clock, OpenStepFinder stepFinder) {
        this.tasks = tasks;
        this.deadlines = deadlines;
        this.calendar = calendar;
        this.clock = clock;
        this.stepFinder = stepFinder;
    }

    public List<String> types() {
        return Stream.concat(Stream.of(TASK), deadlines.pendingKinds().stream()).toList();
    }

    /** Validates the parameters of a request. */
    public TaskListFilter filter(
            @Nullable String type,
            @Nullable UUID initiative,
            TaskListFilter.@Nullable DueWithin due,
            @Nullable String scope) {
        if (type != null && !type.isEmpty() && !types().contains(type)) {
            throw new BadInput("problem.bad-pending-type", String.join(", ", types()));
        }
        MyTasks.Scope.of(scope);
        return new TaskListFilter(Objects.toString(type, ""), initiative, due, Objects.toString(scope, ""));
    }

    /** The list for people, in which the open steps come first. */
    public PageOf<PendingItem> page(TaskListFilter filter, OpenSteps steps, @Nullable String after, int limit) {
        boolean first = after == null || after.isEmpty();
        int room = first ? Math.max(1, limit - steps.items().size()) : limit;
        return page(filter, steps.ids(), after, room).with(it -> first ? steps.before(it) : it);
    }

    public PageOf<PendingItem> page(TaskListFilter filter, @Nullable String after, int limit) {
        return page(filter, Set.of(), after, limit);
    }

    private PageOf<PendingItem> page(TaskListFilter filter, Set<String> without, @Nullable String after, int limit) {
        int rows = limit + without.size() + 1;
        Cursor cursor = Objects.requireNonNullElse(Cursor.parse(after, 2), Cursor.of("", ""));
        String afterTask = cursor.part(0);
        String afterDeadline = cursor.part(1);
        List<Entry> merged = byDueDate(tasks(filter, afterTask, rows), deadlines(filter, afterDeadline, rows))
                .filter(it -> !without.contains(it.item().id()))
                .toList();
        List<Entry> shown = merged.subList(0, Math.min(limit, merged.size()));
        for (Entry entry : shown) {
            if (entry.item().type().equals(TASK)) {
                afterTask = entry.position().encoded();
            } else {
                afterDeadline = entry.position().encoded();
            }
        }
        return new PageOf<>(
                shown.stream().map(Entry::item).toList(),
                merged.size() > limit ? Cursor.of(afterTask, afterDeadline).encoded() : null);
    }

    public OpenSteps openSteps() {
        return stepFinder.find(this::item);
    }

    /** The open steps and the first rows of the unfiltered list, without the tasks that the caller shows elsewhere. */
    public List<PendingItem> mostUrgent(int limit, Predicate<MyTasks.TaskView> shownElsewhere) {
        Stream<Entry> first = tasks.page(null, MyTasks.Scope.BOTH, null, limit).items().stream()
                .filter(shownElsewhere.negate())
                .map(it -> new Entry(item(it), it.cursor()));
        List<PendingItem> urgent = byDueDate(first, deadlines(new TaskListFilter("", null, null, ""), "", limit))
                .map(Entry::item)
                .toList();
        if (urgent.isEmpty()) {
            return urgent;
        }
        OpenSteps steps = openSteps();
        // Steps never push out all that is overdue.
        return steps.before(urgent).stream()
                .limit(Math.max(limit, steps.items().size() + limit / 2))
                .toList();
    }

    private static Stream<Entry> byDueDate(Stream<Entry> tasks, Stream<Entry> deadlines) {
        return Stream.concat(tasks, deadlines).sorted(Comparator.comparing(Entry::item, BY_DUE_DATE));
    }

    private Stream<Entry> tasks(TaskListFilter filter, String after, int limit) {
        if (!filter.type().isEmpty() && !filter.type().equals(TASK)) {
            return Stream.empty();
        }
        LocalDate until = until(filter);
        return tasks.page(filter.initiative(), MyTasks.Scope.of(filter.scope()), after, limit).items().stream()
                .map(it -> new Entry(item(it), it.cursor()))
                .takeWhile(it -> until == null || isDueBy(it.item(), until));
    }

    private static boolean isDueBy(PendingItem item, LocalDate day) {
        return item.overdue() || (item.due() != null && !item.due().isAfter(day));
    }

    private Stream<Entry> deadlines(TaskListFilter filter, String after, int limit) {
        if (!filter.scope().isEmpty()) {
            return Stream.empty();
        }
        var wanted = new Deadlines.Filter(
                filter.type().isEmpty() ? null : filter.type(), filter.initiative(), until(filter));
        return deadlines.pending(wanted, after, limit).stream().map(it -> new Entry(item(it), it.cursor()));
    }

    private @Nullable LocalDate until(TaskListFilter filter) {
        return filter.due() == null ? null : filter.due().lastDay(calendar.today());
    }

    private PendingItem item(MyTasks.TaskView task) {
        Instant due = task.due();
        return new PendingItem(
                TASK,
                task.id(),
                task.name(),
                task.about(),
                due == null ? null : calendar.dayOf(due),
                due != null && due.isBefore(clock.instant()),
                task.assignee() != null,
                "/tasks/" + task.id());
    }

    private static PendingItem item(Deadline it) {
        return new PendingItem(
                it.kind(),
                it.id().toString(),
                it.title(),
                Objects.toString(it.initiativeName(), ""),
                it.day(),
                it.overdue(),
                false,
                it.path());
    }

    public Urgency urgency(PendingItem item) {
        return Urgency.of(item.due(), item.overdue(), calendar.today());
    }
}
