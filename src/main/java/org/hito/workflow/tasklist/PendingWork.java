package org.hito.workflow.tasklist;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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

/** Merges the current user's tasks, deadlines and steps of phases. The cursor holds the position in each of the three lists. */
@Component
public class PendingWork {

    private static final String TASK = "TASK";

    static final Comparator<PendingItem> BY_DUE_DATE =
            Comparator.comparing(it -> Objects.requireNonNullElse(it.due(), LocalDate.MAX));

    private static final int TASKS = 0;
    private static final int DEADLINES = 1;
    private static final int STEPS = 2;

    /** @param position the cursor after this item in its own list */
    private record Entry(PendingItem item, int list, String position) {}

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

    /** The list for people. Distant reminders wait, unless the filter asks for their type. */
    public PageOf<PendingItem> page(TaskListFilter filter, OpenSteps steps, @Nullable String after, int limit) {
        return page(filter, steps, !filter.type().isEmpty(), after, limit);
    }

    /** The list for programs: everything, by due date. */
    public PageOf<PendingItem> page(TaskListFilter filter, @Nullable String after, int limit) {
        return page(filter, OpenSteps.NONE, true, after, limit);
    }

    private PageOf<PendingItem> page(
            TaskListFilter filter, OpenSteps steps, boolean withWaiting, @Nullable String after, int limit) {
        int rows = limit + steps.ids().size() + 1;
        Cursor cursor = Objects.requireNonNullElse(Cursor.parse(after, 3), Cursor.of("", "", 0));
        List<PendingItem> allSteps = steps.all();
        Stream<Entry> stepsLeft = IntStream.range(0, allSteps.size())
                .filter(it -> it >= cursor.number(STEPS))
                .mapToObj(it -> new Entry(allSteps.get(it), STEPS, String.valueOf(it + 1)));
        Stream<Entry> others = Stream.concat(
                        tasks(filter, cursor.part(TASKS), rows),
                        deadlines(filter, withWaiting, cursor.part(DEADLINES), rows))
                .filter(it -> !steps.includes(it.item()));
        List<Entry> merged = Stream.concat(stepsLeft, others)
                .sorted(Comparator.comparing(Entry::item, steps.order()))
                .toList();
        List<Entry> shown = merged.subList(0, Math.min(limit, merged.size()));
        List<String> next = new ArrayList<>(cursor.parts());
        shown.forEach(it -> next.set(it.list(), it.position()));
        return new PageOf<>(
                shown.stream().map(Entry::item).toList(), merged.size() > limit ? new Cursor(next).encoded() : null);
    }

    public OpenSteps openSteps() {
        return stepFinder.find(this::item);
    }

    /**
     * The first rows of the unfiltered list, without the tasks that the caller shows elsewhere. The steps are all included, and
     * push out no overdue work.
     */
    public List<PendingItem> mostUrgent(int limit, Predicate<MyTasks.TaskView> shownElsewhere) {
        List<PendingItem> first = Stream.concat(
                        tasks.page(null, MyTasks.Scope.BOTH, null, limit).items().stream()
                                .filter(shownElsewhere.negate())
                                .map(this::item),
                        deadlines(new TaskListFilter("", null, null, ""), false, "", limit)
                                .map(Entry::item))
                .toList();
        if (first.isEmpty()) {
            return first;
        }
        OpenSteps steps = openSteps();
        List<PendingItem> others = first.stream()
                .filter(it -> !steps.includes(it))
                .sorted(steps.order())
                .toList();
        long overdue = others.stream().filter(PendingItem::overdue).count();
        long room = Math.clamp(Math.max(overdue, limit - steps.all().size()), limit / 2, limit);
        return Stream.concat(steps.all().stream(), others.stream().limit(room))
                .sorted(steps.order())
                .toList();
    }

    private Stream<Entry> tasks(TaskListFilter filter, String after, int limit) {
        if (!filter.type().isEmpty() && !filter.type().equals(TASK)) {
            return Stream.empty();
        }
        LocalDate until = until(filter);
        return tasks.page(filter.initiative(), MyTasks.Scope.of(filter.scope()), after, limit).items().stream()
                .map(it -> new Entry(item(it), TASKS, it.cursor().encoded()))
                .takeWhile(it -> until == null || isDueBy(it.item(), until));
    }

    private static boolean isDueBy(PendingItem item, LocalDate day) {
        return item.overdue() || (item.due() != null && !item.due().isAfter(day));
    }

    private Stream<Entry> deadlines(TaskListFilter filter, boolean withWaiting, String after, int limit) {
        if (!filter.scope().isEmpty()) {
            return Stream.empty();
        }
        var wanted = new Deadlines.Filter(
                filter.type().isEmpty() ? null : filter.type(), filter.initiative(), until(filter), withWaiting);
        return deadlines.pending(wanted, after, limit).stream()
                .map(it -> new Entry(item(it), DEADLINES, it.cursor().encoded()));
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
