package org.hito.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.TaskAssigneeFinder;
import org.hito.form.FormValue;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeYears;
import org.hito.platform.NotFound;
import org.hito.platform.PageLimit;
import org.hito.platform.past.AsOfReader;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TasksOfProcess;
import org.hito.workflow.task.TasksOfProcess.TaskTrace;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Shows the progress of an initiative or project in its BPMN diagrams, from the lifecycle process down to the running step. */
@Component
public class LiveDiagram {

    private static final String LIFECYCLE = "initiative-lifecycle";
    private static final String GATING = "project-gating";

    /**
     * The initiative or project whose diagrams are shown.
     *
     * @param process its lifecycle process
     * @param key that process's business key, the id of its aggregate
     * @param base the base URL of the diagrams
     * @param elsewhere steps that were completed before the import
     * @param readable whether the user may see what was entered at that moment
     */
    public record Lifecycle(
            String process,
            UUID key,
            UUID initiative,
            String base,
            Set<String> elsewhere,
            Predicate<Instant> readable) {}

    /** A step in the list beside the diagram; {@code opens} links to the diagram that it calls. */
    public record Line(String id, String name, String state, boolean human, String path, @Nullable String opens) {}

    /** A breadcrumb link to a diagram. */
    public record Crumb(String name, String path) {}

    /**
     * One diagram with its tokens.
     *
     * @param years the operating years that follow an initiative's creation, if its lifecycle is shown
     */
    public record DiagramView(
            ProcessNode node,
            String name,
            List<Crumb> above,
            List<String> flows,
            List<Line> lines,
            List<Crumb> years) {}

    /**
     * A completed or open task at a step.
     *
     * @param who who did it or has it now, or null
     * @param path of the task, if the user may do it
     * @param hidden whether it has answers that the user may not see yet
     */
    public record StepTask(
            TaskTrace task, @Nullable String who, @Nullable String path, List<FormValue> form, boolean hidden) {}

    /** @param called diagrams that the step has called, oldest first */
    public record Step(String name, String state, String purpose, List<StepTask> acts, List<Crumb> called) {}

    private final Processes processes;
    private final Models models;
    private final TasksOfProcess tasks;
    private final MyTasks myTasks;
    private final People people;
    private final AuditEntryFormatter entryFormatter;
    private final HistoryRedactor redactor;
    private final ProjectAccess projects;
    private final InitiativeYears years;
    private final AsOfReader asOfReader;
    private final TaskAssigneeFinder taskAssigneeFinder;

    LiveDiagram(
            Processes processes,
            Models models,
            TasksOfProcess tasks,
            MyTasks myTasks,
            People people,
            AuditEntryFormatter entryFormatter,
            HistoryRedactor redactor,
            ProjectAccess projects,
            InitiativeYears years,
            AsOfReader asOfReader,
            TaskAssigneeFinder taskAssigneeFinder) {
        this.processes = processes;
        this.models = models;
        this.tasks = tasks;
        this.myTasks = myTasks;
        this.people = people;
        this.entryFormatter = entryFormatter;
        this.redactor = redactor;
        this.projects = projects;
        this.years = years;
        this.asOfReader = asOfReader;
        this.taskAssigneeFinder = taskAssigneeFinder;
    }

    public Lifecycle of(Initiative initiative) {
        return new Lifecycle(
                LIFECYCLE,
                initiative.id(),
                initiative.id(),
                "/initiatives/" + initiative.id() + "/diagram",
                StepsBeforeImport.of(initiative),
                at -> redactor.mayRead(initiative, at));
    }

    /** The diagrams of a project. Its forms are visible to users who may see its work in progress. */
    public Lifecycle of(Project project) {
        return new Lifecycle(
                GATING,
                project.id(),
                project.initiative(),
                "/projects/" + project.id() + "/diagram",
                Set.of(),
                at -> projects.seesWork(project));
    }

    /**
     * Returns the URL of a process instance's diagram, or null if its lifecycle has no diagram pages.
     *
     * @param lifecycle the lifecycle process
     * @param process instance
     */
    public static @Nullable String path(String life, @Nullable String key, String process) {
        String base = life.equals(LIFECYCLE) ? "/initiatives/" : life.equals(GATING) ? "/projects/" : null;
        return base == null || key == null ? null : base + key + "/diagram/" + process;
    }

    /** Returns the process tree, whose root is the lifecycle. */
    public ProcessNode root(Lifecycle lifecycle) {
        List<ProcessNode> roots =
                processes.tree(lifecycle.process(), lifecycle.key().toString());
        if (roots.isEmpty()) {
            throw new NotFound("problem.diagram-not-found");
        }
        return roots.get(roots.size() - 1);
    }

    /** @param process id of a process of the tree, or null for its root */
    public DiagramView show(Lifecycle lifecycle, @Nullable String process) {
        List<ProcessNode> way = ancestry(lifecycle, process);
        ProcessNode node = way.get(way.size() - 1);
        String base = lifecycle.base();
        return new DiagramView(
                node,
                name(node),
                way.subList(0, way.size() - 1).stream()
                        .map(it -> new Crumb(name(it), it == way.get(0) ? base : base + "/" + it.id()))
                        .toList(),
                models.flowsWalked(node),
                models.stepsOf(node.definitionId(), LocaleContextHolder.getLocale()).stream()
                        .map(it -> new Line(
                                it.id(),
                                it.name(),
                                state(lifecycle, node, it.id()),
                                it.kind().human(),
                                base + "/" + node.id() + "/steps/" + it.id(),
                                called(node, it.id())
                                        .reduce((one, later) -> later)
                                        .map(child -> base + "/" + child.id())
                                        .orElse(null)))
                        .toList(),
                process == null ? years(lifecycle) : List.of());
    }

    private List<Crumb> years(Lifecycle lifecycle) {
        return operatingYears(lifecycle).stream()
                .flatMap(year ->
                        tree(year).map(it -> new Crumb(String.valueOf(year.year()), lifecycle.base() + "/" + it.id())))
                .toList();
    }

    /** Returns the initiative's operating years, each of which has its own diagram. */
    private List<InitiativeYears.YearProcess> operatingYears(Lifecycle lifecycle) {
        return lifecycle.process().equals(LIFECYCLE) ? years.all(lifecycle.key()) : List.of();
    }

    private Stream<ProcessNode> tree(InitiativeYears.YearProcess year) {
        return processes.tree(year.process(), year.key().toString()).stream();
    }

    /** What happened at one step of a process. */
    public Step step(Lifecycle lifecycle, String process, String element) {
        List<ProcessNode> way = ancestry(lifecycle, process);
        ProcessNode node = way.get(way.size() - 1);
        var locale = LocaleContextHolder.getLocale();
        boolean known = models.stepsOf(node.definitionId(), locale).stream()
                .anyMatch(it -> it.id().equals(element));
        if (!known) {
            throw new NotFound("problem.diagram-not-found");
        }
        return new Step(
                models.labelIn(node.definitionId(), element, locale),
                state(lifecycle, node, element),
                models.documentation(node.definitionId(), element, locale),
                acts(lifecycle, tasks.at(node.id(), element)),
                called(node, element)
                        .map(it -> new Crumb(name(it), lifecycle.base() + "/" + it.id()))
                        .toList());
    }

    private List<StepTask> acts(Lifecycle lifecycle, List<TaskTrace> traces) {
        Map<UUID, PersonView> names = people.all(
                traces.stream().flatMap(it -> Stream.ofNullable(it.doneBy())).collect(Collectors.toSet()));
        Set<String> mine = traces.stream().anyMatch(TaskTrace::open)
                ? myTasks.page(lifecycle.initiative(), MyTasks.Scope.BOTH, null, PageLimit.MAX).items().stream()
                        .map(MyTasks.TaskView::id)
                        .collect(Collectors.toSet())
                : Set.of();
        Map<String, String> inCharge = taskAssigneeFinder.namesIn(
                lifecycle.initiative(),
                traces.stream().filter(TaskTrace::open).map(TaskTrace::id).toList());
        return traces.stream()
                .map(it -> act(lifecycle, it, it.open() ? inCharge.get(it.id()) : doneBy(it, names), mine))
                .toList();
    }

    private static @Nullable String doneBy(TaskTrace trace, Map<UUID, PersonView> names) {
        PersonView person = trace.doneBy() == null ? null : names.get(trace.doneBy());
        return person == null ? null : person.displayName();
    }

    private StepTask act(Lifecycle lifecycle, TaskTrace trace, @Nullable String who, Set<String> mine) {
        boolean entered = trace.doneAt() != null && trace.seat() == null;
        boolean visible = entered && lifecycle.readable().test(Objects.requireNonNull(trace.doneAt()));
        return new StepTask(
                trace,
                who,
                trace.open() && mine.contains(trace.id()) ? "/tasks/" + trace.id() : null,
                visible ? entryFormatter.form(trace.id()) : List.of(),
                entered && !visible);
    }

    private String name(ProcessNode node) {
        return models.labelIn(node.definitionId(), node.definition(), LocaleContextHolder.getLocale());
    }

    private static String state(Lifecycle lifecycle, ProcessNode node, String element) {
        if (node.activeElements().contains(element)) {
            return "ACTIVE";
        }
        if (node.finishedElements().contains(element)) {
            return "DONE";
        }
        return node.definition().equals(lifecycle.process())
                        && lifecycle.elsewhere().contains(element)
                ? "BEFORE"
                : "OPEN";
    }

    private static Stream<ProcessNode> called(ProcessNode node, String element) {
        return node.children().stream().filter(it -> element.equals(it.callElement()));
    }

    /** Returns the processes from the root down to this one; 404 if it belongs to another lifecycle. */
    private List<ProcessNode> ancestry(Lifecycle lifecycle, @Nullable String process) {
        return asOfReader.one(LiveDiagram::began, () -> findAncestry(lifecycle, process));
    }

    /** Returns when the last process began: when it left its start event, which happens at once. */
    private static Instant began(List<ProcessNode> way) {
        return way.get(way.size() - 1).visits().values().stream()
                .map(it -> Objects.requireNonNullElse(it.firstLeft(), it.lastEntered()))
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> new NotFound("problem.diagram-not-found"));
    }

    private List<ProcessNode> findAncestry(Lifecycle lifecycle, @Nullable String process) {
        ProcessNode root = root(lifecycle);
        return process == null
                ? List.of(root)
                : find(root, process)
                        .or(() -> operatingYears(lifecycle).stream()
                                .flatMap(this::tree)
                                .flatMap(it -> find(it, process).stream())
                                .findFirst()
                                .map(below -> Stream.concat(Stream.of(root), below.stream())
                                        .toList()))
                        .orElseThrow(() -> new NotFound("problem.diagram-not-found"));
    }

    private static Optional<List<ProcessNode>> find(ProcessNode node, String process) {
        if (node.id().equals(process)) {
            return Optional.of(List.of(node));
        }
        return node.children().stream()
                .flatMap(it -> find(it, process).stream())
                .findFirst()
                .map(below -> {
                    List<ProcessNode> way = new ArrayList<>(List.of(node));
                    way.addAll(below);
                    return way;
                });
    }
}
