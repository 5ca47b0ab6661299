package org.hito.dashboard.timeline;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.TaskAssigneeFinder;
import org.hito.council.item.ItemTitles;
import org.hito.dashboard.next.Escalations;
import org.hito.dashboard.next.Escalations.Escalation;
import org.hito.dashboard.next.OpenItemFinder;
import org.hito.dashboard.next.OpenStepLabels;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.TaskCaptions;
import org.hito.workflow.task.TaskCaptions.TaskCaption;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.teamwork.StepTodos;
import org.hito.workflow.teamwork.StepWorker;
import org.hito.workflow.teamwork.Todo;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds the pending work of initiatives, with or without a task, and who is responsible for each item. The number of queries
 * does not depend on the number of initiatives.
 */
@Component
class PendingWorkFinder {

    /** The rank of a vote, and of a matter that waits for a council without a task. */
    private static final int WITH_COUNCIL = 1;

    private record Found(int rank, @Nullable UUID initiative, Set<UUID> people, PendingWorkItem waiting) {}

    private final TaskNames names;
    private final TaskCaptions captions;
    private final TaskAssigneeFinder taskAssigneeFinder;
    private final Escalations escalations;
    private final ItemTitles titles;
    private final People people;
    private final CommunityCalendar calendar;
    private final OpenStepLabels labels;
    private final StepTodos todos;

    PendingWorkFinder(
            TaskNames names,
            TaskCaptions captions,
            TaskAssigneeFinder taskAssigneeFinder,
            Escalations escalations,
            ItemTitles titles,
            People people,
            CommunityCalendar calendar,
            OpenStepLabels labels,
            StepTodos todos) {
        this.names = names;
        this.captions = captions;
        this.taskAssigneeFinder = taskAssigneeFinder;
        this.escalations = escalations;
        this.titles = titles;
        this.people = people;
        this.calendar = calendar;
        this.labels = labels;
        this.todos = todos;
    }

    /**
     * Returns the pending work by initiative id.
     *
     * @param open the tasks that the user may see
     * @param initiatives those whose work in progress the user may see
     * @param listed the items to list; no details are loaded for the rest
     */
    Map<UUID, List<PendingWorkItem>> of(List<TaskRow> open, Collection<UUID> initiatives, Timeline.Pending listed) {
        boolean byRank = listed == Timeline.Pending.BLOCKING;
        Map<UUID, List<List<TaskRow>>> tasks = groupByRound(open).stream()
                .sorted(Comparator.comparing((List<TaskRow> rows) -> byRank ? rank(rows.get(0)) : 0)
                        .thenComparing(rows -> byRank
                                ? Objects.requireNonNullElse(rows.get(0).due(), CommunityCalendar.NEVER)
                                : rows.get(0).created()))
                .collect(groupingBy(rows -> Objects.requireNonNull(rows.get(0).initiative())));
        List<List<TaskRow>> oldest = tasks.values().stream()
                .flatMap(it -> it.stream().limit(listed.limit))
                .toList();
        List<Found> found = Stream.concat(ofTasks(oldest).stream(), withoutTask(initiatives))
                .toList();
        Map<UUID, PersonView> known =
                people.all(found.stream().flatMap(it -> it.people().stream()).collect(toSet()));
        Map<UUID, List<PendingWorkItem>> waits = new HashMap<>();
        found.stream()
                .sorted(Comparator.comparing((Found it) -> byRank ? it.rank() : 0)
                        .thenComparing(it -> it.waiting().since()))
                .collect(groupingBy(it -> Objects.requireNonNull(it.initiative())))
                .forEach((initiative, its) -> {
                    List<PendingWorkItem> longest = its.stream()
                            .limit(listed.limit)
                            .map(it -> it.waiting().who().isEmpty()
                                    ? it.waiting().withAssignees(displayNames(it.people(), known))
                                    : it.waiting())
                            .toList();
                    waits.put(initiative, longest);
                });
        return waits;
    }

    /** The steps of a phase hold an initiative up most, then its council, and then any other work. */
    private static int rank(TaskRow task) {
        return task.partOf().startsWith("phase-") ? 0 : task.seat() != null ? WITH_COUNCIL : 2;
    }

    /** Groups the ballot tasks of one round into a single item. */
    private static Collection<List<TaskRow>> groupByRound(List<TaskRow> open) {
        Map<String, List<TaskRow>> together = new LinkedHashMap<>();
        open.forEach(
                it -> together.computeIfAbsent(it.seat() == null ? it.id() : it.businessKey(), key -> new ArrayList<>())
                        .add(it));
        return together.values();
    }

    private List<Found> ofTasks(List<List<TaskRow>> together) {
        Map<String, TaskCaption> about =
                captions.of(together.stream().map(rows -> rows.get(0)).toList());
        Map<String, Set<UUID>> who =
                taskAssigneeFinder.of(together.stream().flatMap(List::stream).toList());
        Map<String, Todo> assigned =
                todos.openOf(together.stream().map(List::getFirst).toList());
        return together.stream()
                .map(rows -> {
                    TaskRow row = rows.get(0);
                    // An assigned step is due on its target date, whoever has claimed it.
                    Optional<Todo> todo = Optional.ofNullable(assigned.get(row.id()));
                    Set<UUID> people = todo.flatMap(it -> StepWorker.of(rows, it))
                            .map(it -> Set.of(it.person()))
                            .orElseGet(() -> rows.stream()
                                    .flatMap(it -> who.getOrDefault(it.id(), Set.of()).stream())
                                    .collect(toSet()));
                    Instant due = todo.map(it -> calendar.endOf(it.due())).orElse(row.due());
                    String what = label(
                            names.of(row),
                            titles.say(
                                    Objects.requireNonNull(about.get(row.id())).textInInitiative()));
                    return new Found(
                            rank(row),
                            row.initiative(),
                            people,
                            new PendingWorkItem(what, List.of(), row.created(), row.held() ? null : due));
                })
                .toList();
    }

    private static String label(String name, String about) {
        return about.isEmpty() ? name : name + ": " + about;
    }

    private Stream<Found> withoutTask(Collection<UUID> initiatives) {
        Map<OpenItemFinder.OpenItem, Escalation> first = new LinkedHashMap<>();
        escalations.in(initiatives).forEach(it -> first.putIfAbsent(it.left(), it));
        return first.values().stream()
                .map(it -> new Found(
                        WITH_COUNCIL,
                        it.left().initiative(),
                        it.people(),
                        new PendingWorkItem(
                                label(
                                        labels.step(it.left()),
                                        titles.say(it.left().title())),
                                labels.systems(it.left()),
                                it.left().since(),
                                it.until() == null ? null : calendar.endOf(it.until()))));
    }

    /** Falls back to the administrators if nobody is responsible. */
    private List<String> displayNames(Set<UUID> ids, Map<UUID, PersonView> known) {
        List<PersonView> responsiblePeople =
                ids.stream().map(known::get).filter(Objects::nonNull).toList();
        return (responsiblePeople.isEmpty() ? people.withRole(Role.ADMINISTRATOR) : responsiblePeople)
                .stream().map(PersonView::displayName).sorted().toList();
    }
}
