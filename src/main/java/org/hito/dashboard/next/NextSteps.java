package org.hito.dashboard.next;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.TaskAssigneeFinder;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskCaptions;
import org.hito.workflow.task.TaskCaptions.TaskCaption;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the next steps of an initiative or project and who is responsible for them. */
@Component
public class NextSteps {

    private static final String CONSULTATION = "advisory-opinion";

    /**
     * Work that is open now.
     *
     * @param about its subject; empty if the page already shows it
     * @param who the names of the assignees or, if it is unclaimed, of those who can do it
     * @param waiting the number of tasks that it represents; the ballots of a round are one step
     * @param since when it became open
     * @param path the task's page if the user may do it, the round's page for ballots, or null
     * @param task null if it is open without a task
     */
    public record NextStep(
            String name,
            String about,
            List<String> who,
            int waiting,
            Instant since,
            @Nullable Instant due,
            @Nullable String path,
            boolean mine,
            @Nullable TaskRow task) {}

    private final RoundList rounds;
    private final TaskOperations tasks;
    private final MyTasks myTasks;
    private final TaskAssigneeFinder taskAssigneeFinder;
    private final People people;
    private final TaskNames names;
    private final TaskCaptions captions;
    private final Escalations escalations;
    private final CommunityCalendar calendar;
    private final OpenStepLabels labels;

    NextSteps(
            RoundList rounds,
            TaskOperations tasks,
            MyTasks myTasks,
            TaskAssigneeFinder taskAssigneeFinder,
            People people,
            TaskNames names,
            TaskCaptions captions,
            Escalations escalations,
            CommunityCalendar calendar,
            OpenStepLabels labels) {
        this.rounds = rounds;
        this.tasks = tasks;
        this.myTasks = myTasks;
        this.taskAssigneeFinder = taskAssigneeFinder;
        this.people = people;
        this.names = names;
        this.captions = captions;
        this.escalations = escalations;
        this.calendar = calendar;
        this.labels = labels;
    }

    /** @param rounds the initiative's rounds, for the steps that are ballots */
    public List<NextStep> of(UUID initiative, List<Round> rounds, Predicate<TaskRow> taskFilter) {
        return Stream.concat(
                        of(initiative, rounds, taskFilter, TaskCaption::textInInitiative).stream(),
                        stepsWithoutTask(initiative, it -> true).stream())
                .toList();
    }

    /** Returns the open items that have no task, with the people responsible. */
    private List<NextStep> stepsWithoutTask(UUID initiative, Predicate<OpenItemFinder.OpenItem> taskFilter) {
        UUID reader = people.current().id();
        return escalations.in(initiative).stream()
                .filter(it -> taskFilter.test(it.left()))
                .map(it -> new NextStep(
                        labels.step(it.left()),
                        it.left().title(),
                        it.people().isEmpty()
                                ? labels.systems(it.left())
                                : people.all(it.people()).values().stream()
                                        .map(PersonView::displayName)
                                        .toList(),
                        1,
                        it.left().since(),
                        it.until() == null ? null : calendar.endOf(it.until()),
                        it.people().isEmpty() ? null : EscalationPendingActions.path(it.left()),
                        it.people().contains(reader),
                        null))
                .toList();
    }

    /** Returns the next steps of one project of the initiative. */
    public List<NextStep> ofProject(UUID initiative, UUID project) {
        List<NextStep> steps = of(
                initiative,
                rounds.page(new RoundList.Filter(initiative, null, RoundStatus.OPEN), null, PageLimit.MAX)
                        .items(),
                row -> project.equals(row.project()),
                TaskCaption::textInProject);
        return steps.isEmpty()
                ? stepsWithoutTask(
                        initiative,
                        it -> it.kind() == OpenItemFinder.Kind.EXTERNAL
                                && it.id().equals(project))
                : steps;
    }

    private List<NextStep> of(
            UUID initiative,
            List<Round> rounds,
            Predicate<TaskRow> taskFilter,
            Function<TaskCaption, String> captionFormatter) {
        Map<String, List<TaskRow>> grouped = new LinkedHashMap<>();
        for (TaskRow row : tasks.openIn(initiative)) {
            if (taskFilter.test(row)) {
                String key = row.seat() == null ? row.id() : row.businessKey();
                grouped.computeIfAbsent(key, it -> new ArrayList<>()).add(row);
            }
        }
        if (grouped.isEmpty()) {
            return List.of();
        }
        Set<String> mine = myTasks.page(initiative, MyTasks.Scope.BOTH, null, PageLimit.MAX).items().stream()
                .map(MyTasks.TaskView::id)
                .collect(Collectors.toSet());
        Map<String, Set<UUID>> who = taskAssigneeFinder.of(
                grouped.values().stream().flatMap(List::stream).toList());
        Map<UUID, PersonView> names =
                people.all(who.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        Map<String, TaskCaption> about =
                captions.of(grouped.values().stream().map(rows -> rows.get(0)).toList());
        return grouped.values().stream()
                .map(rows -> step(
                        rows,
                        Optional.ofNullable(about.get(rows.get(0).id()))
                                .map(captionFormatter)
                                .orElse(""),
                        mine,
                        who,
                        names,
                        rounds))
                .toList();
    }

    private NextStep step(
            List<TaskRow> rows,
            String about,
            Set<String> mine,
            Map<String, Set<UUID>> who,
            Map<UUID, PersonView> names,
            List<Round> rounds) {
        TaskRow first = rows.get(0);
        List<String> called = rows.stream()
                .flatMap(it -> who.getOrDefault(it.id(), Set.of()).stream())
                .distinct()
                .flatMap(it -> Stream.ofNullable(names.get(it)))
                .map(PersonView::displayName)
                .sorted()
                .toList();
        boolean isMine = first.seat() == null && mine.contains(first.id());
        String path = first.seat() != null ? pathOf(first, rounds) : isMine ? "/tasks/" + first.id() : null;
        return new NextStep(
                this.names.of(first),
                about,
                called,
                rows.size(),
                first.created(),
                first.held() ? null : first.due(),
                path,
                isMine,
                first);
    }

    private static @Nullable String pathOf(TaskRow ofSeat, List<Round> rounds) {
        return ofSeat.process().equals(CONSULTATION) ? "/opinions/" + ofSeat.businessKey() : roundPath(ofSeat, rounds);
    }

    private static @Nullable String roundPath(TaskRow ballot, List<Round> rounds) {
        return rounds.stream()
                .filter(it -> it.open() && it.item().id().toString().equals(ballot.businessKey()))
                .findFirst()
                .map(it -> "/rounds/" + it.id())
                .orElse(null);
    }
}
