package org.hito.workflow.task;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.TaskCaptions.TaskCaption;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Lists and loads the current user's tasks, both claimed and claimable, across all initiatives and by due date. */
@Component
public class MyTasks {

    /** Which of my tasks: assigned to me, free for me to take, or both. */
    public enum Scope {
        MINE,
        AVAILABLE,
        BOTH;

        public static Scope of(@Nullable String text) {
            if (text == null || text.isEmpty()) {
                return BOTH;
            }
            return switch (text) {
                case "mine" -> MINE;
                case "available" -> AVAILABLE;
                default -> throw new BadInput("problem.bad-scope");
            };
        }
    }

    public record Named(UUID id, String name) {}

    /**
     * A task as shown to the user.
     *
     * @param subject what it is about if its name does not say, such as the matter being voted on
     * @param fallbackReason why the director has a task that the model assigns to someone else
     */
    public record TaskView(
            String id,
            String definition,
            String name,
            @Nullable String subject,
            String form,
            @Nullable Named initiative,
            @Nullable Named project,
            @Nullable String assignee,
            Instant created,
            @Nullable Instant due,
            @Nullable String fallbackReason) {

        /** The position after this task in {@link MyTasks#page}. */
        public Cursor cursor() {
            return Cursor.of(due == null ? TaskTable.NO_DUE : due, id);
        }

        /** Returns the one-line subject that task lists show below the task's name. */
        public String about() {
            return new TaskCaption(subject, project, initiative).said();
        }
    }

    private static final int SEARCHED = 200;

    private final TaskTable table;
    private final Audience audience;
    private final CurrentUser currentUser;
    private final TaskCaptions captions;
    private final People people;
    private final TaskNames taskNames;
    private final TaskQueries queries;
    private final TaskHolders taskHolders;
    private final ObjectProvider<StepTargets> targets;

    MyTasks(
            TaskTable table,
            Audience audience,
            CurrentUser currentUser,
            TaskCaptions captions,
            People people,
            TaskNames taskNames,
            TaskQueries queries,
            TaskHolders taskHolders,
            ObjectProvider<StepTargets> targets) {
        this.table = table;
        this.audience = audience;
        this.currentUser = currentUser;
        this.captions = captions;
        this.people = people;
        this.taskNames = taskNames;
        this.queries = queries;
        this.taskHolders = taskHolders;
        this.targets = targets;
    }

    public PageOf<TaskView> page(@Nullable UUID initiative, Scope scope, @Nullable String after, int limit) {
        UUID person = currentUser.person();
        Cursor cursor = Cursor.parse(after, 2);
        List<TaskRow> rows = queries.page(
                audience.of(person),
                scope,
                initiative,
                cursor == null ? null : cursor.instant(0),
                cursor == null ? null : cursor.part(1),
                limit + 1);
        PageOf<TaskRow> page =
                PageOf.cut(rows, limit, it -> Cursor.of(it.due() == null ? TaskTable.NO_DUE : it.due(), it.id()));
        return page.with(found -> views(found, person));
    }

    /**
     * Returns the first tasks of each day, in order.
     *
     * @param days the starts of consecutive days, and the end of the last
     * @param without the forms to leave out
     * @param most the maximum per day
     */
    public List<TaskView> ofDays(List<Instant> days, Set<String> without, int most) {
        UUID person = currentUser.person();
        TreeSet<Instant> begins = new TreeSet<>(days);
        Map<Instant, List<TaskRow>> byDay = queries.ofDays(audience.of(person), days, without, most).stream()
                .collect(Collectors.groupingBy(
                        it -> Objects.requireNonNull(begins.floor(Objects.requireNonNull(it.due()))),
                        TreeMap::new,
                        Collectors.toList()));
        return views(
                byDay.values().stream().flatMap(its -> its.stream().limit(most)).toList(), person);
    }

    /** The open steps of the creation phases in the current user's teams, by due date. */
    public List<TaskRow> ofPhases(int limit) {
        return queries.ofPhases(audience.of(currentUser.person()), limit);
    }

    /** @param rows tasks of the current user */
    public List<TaskView> views(List<TaskRow> rows) {
        return rows.isEmpty() ? List.of() : views(rows, currentUser.person());
    }

    private List<TaskView> views(List<TaskRow> rows, UUID person) {
        Map<String, TaskCaption> about = captions.of(rows);
        String assignee = rows.stream().anyMatch(it -> it.assignee() != null)
                ? people.find(person).map(it -> it.username()).orElse(null)
                : null;
        Map<String, Instant> due = targets.getObject().targets(rows);
        return rows.stream()
                .map(row -> view(row, due, about.get(row.id()), row.assignee() == null ? null : assignee))
                .toList();
    }

    /** Among the {@value #SEARCHED} tasks that are due first, those whose name passes the test. */
    public List<TaskView> named(Predicate<String> test) {
        List<TaskRow> rows =
                dueFirst().stream().filter(it -> test.test(taskNames.of(it))).toList();
        return views(rows);
    }

    /** The names that {@link #named} tests. */
    public List<String> names() {
        return dueFirst().stream().map(taskNames::of).distinct().toList();
    }

    private List<TaskRow> dueFirst() {
        UUID person = currentUser.person();
        return RequestCache.read(
                new DueFirst(person), () -> queries.page(audience.of(person), Scope.BOTH, null, null, null, SEARCHED));
    }

    private record DueFirst(UUID person) {}

    /** A task that the acting person may see; 404 for all others. */
    public TaskView view(String id) {
        TaskRow row = load(id).row();
        String assignee = row.assignee() == null
                ? null
                : people.find(row.assignee()).map(it -> it.username()).orElse(null);
        return view(
                row,
                targets.getObject().targets(List.of(row)),
                captions.of(List.of(row)).get(row.id()),
                assignee);
    }

    /** Returns the current user's open tasks with this business key, for the page of that record. */
    public List<TaskView> about(String businessKey) {
        List<String> open =
                queries.openOf(businessKey, null).stream().map(TaskRow::id).toList();
        Set<String> mine = doable(open);
        return open.stream().filter(mine::contains).map(this::view).toList();
    }

    /** The open tasks of these initiatives that the current user may open, even if a colleague has claimed them. A seat's own tasks, such as votes, are left out. */
    public List<TaskView> openIn(Collection<UUID> initiatives) {
        List<TaskRow> open = RequestCache.read(new OpenIn(initiatives), () -> queries.openIn(initiatives));
        Set<String> mine = doable(open.stream().map(TaskRow::id).toList());
        UUID person = currentUser.person();
        List<TaskRow> rows = open.stream()
                .filter(it -> it.seat() == null || it.routing() != TaskRow.Routing.STANDARD)
                .filter(it -> mine.contains(it.id()) || person.equals(it.assignee()))
                .toList();
        return rows.isEmpty() ? List.of() : views(rows, person);
    }

    private record OpenIn(Collection<UUID> initiatives) {}

    /** The business keys of the chamber's own processes in which the current user has an open task. */
    public List<String> ownProcessKeys() {
        List<TaskRow> open = queries.routed().stream()
                .filter(it -> TaskAssignment.isOwn(it.partOf()))
                .toList();
        Set<String> mine = doable(open.stream().map(TaskRow::id).toList());
        return open.stream()
                .filter(it -> mine.contains(it.id()))
                .map(TaskRow::businessKey)
                .toList();
    }

    /** Whether the acting person may complete tasks in this initiative now: holders of tasks may upload to it. */
    public boolean holdsTaskIn(UUID initiative) {
        UUID person = currentUser.person();
        return !queries.page(audience.of(person), Scope.BOTH, initiative, null, null, 1)
                .isEmpty();
    }

    /** Returns those of the tasks that the current user could do today if they were still open. */
    public Set<String> doable(Collection<String> ids) {
        return ids.isEmpty() ? Set.of() : taskHolders.addressedTo(ids, audience.of(currentUser.person()));
    }

    /** Returns the projects that have or had a task of this process addressed to the person by name, not by role. */
    public List<ProjectTasks> projectsInPerson(String process, UUID person) {
        return queries.projects(process, Audience.key(Audience.OWNER, person));
    }

    /** @param withdrawn whether all of those tasks were cancelled */
    public record ProjectTasks(UUID project, boolean withdrawn) {}

    public LoadedTask load(String id) {
        UUID person = currentUser.person();
        LoadedTask task = table.find(id).orElseThrow(() -> new NotFound("problem.task-not-found"));
        boolean mine =
                person.equals(task.row().assignee()) || person.equals(task.row().doneBy());
        if ((!mine || Audience.inPerson(task.audience())) && !audience.includes(person, task.audience())) {
            throw new NotFound("problem.task-not-found");
        }
        return task;
    }

    private TaskView view(
            TaskRow row, Map<String, Instant> targetOf, @Nullable TaskCaption about, @Nullable String assignee) {
        TaskCaption taskCaption = about == null ? new TaskCaption(null, null, null) : about;
        return new TaskView(
                row.id(),
                row.kebab(),
                taskNames.of(row),
                taskCaption.subject(),
                row.form(),
                taskCaption.initiative(),
                taskCaption.project(),
                assignee,
                row.created(),
                targetOf.getOrDefault(row.id(), row.due()),
                taskNames.fallbackReason(row));
    }
}
