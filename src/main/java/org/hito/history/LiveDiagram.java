package org.hito.history;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.history.diagram.DiagramLine;
import org.hito.history.diagram.DiagramNavigation;
import org.hito.history.diagram.DiagramNavigation.Crumb;
import org.hito.history.diagram.Lifecycle;
import org.hito.history.diagram.ProcessFacts;
import org.hito.history.diagram.ProcessFactsLoader;
import org.hito.history.diagram.StepDecision;
import org.hito.history.diagram.StepFacts;
import org.hito.initiative.Initiative;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotFound;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectModels;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Shows the history of an initiative, project or request in its BPMN diagrams, from the root process down to each step. */
@Component
public class LiveDiagram {

    /**
     * One diagram with its tokens.
     *
     * @param name the milestone, phase, stage or year that it belongs to
     * @param others the operating years or earlier runs, if the latest root is shown
     */
    public record DiagramView(
            ProcessNode node,
            String name,
            String modelName,
            List<Crumb> above,
            List<String> flows,
            List<DiagramLine> lines,
            List<Crumb> others) {

        /** Whether a step has this state, so that the legend should explain it. */
        public boolean has(String state) {
            return lines.stream().anyMatch(it -> it.state().equals(state));
        }
    }

    /** A process that a step called. */
    public record Call(Crumb diagram, StepFacts facts) {}

    /** @param calls oldest first */
    public record Step(DiagramLine line, String purpose, List<StepTasks.StepTask> acts, List<Call> calls) {}

    private final DiagramNavigation navigation;
    private final ProcessFactsLoader loader;
    private final StepTasks tasks;
    private final Models models;
    private final HistoryRedactor redactor;
    private final ProjectAccess projects;
    private final CommunityCalendar calendar;

    LiveDiagram(
            DiagramNavigation navigation,
            ProcessFactsLoader loader,
            StepTasks tasks,
            Models models,
            HistoryRedactor redactor,
            ProjectAccess projects,
            CommunityCalendar calendar) {
        this.navigation = navigation;
        this.loader = loader;
        this.tasks = tasks;
        this.models = models;
        this.redactor = redactor;
        this.projects = projects;
        this.calendar = calendar;
    }

    public Lifecycle of(Initiative initiative) {
        return new Lifecycle(
                Lifecycle.OF_INITIATIVE,
                initiative.id(),
                initiative.id(),
                null,
                "/initiatives/" + initiative.id() + "/diagram",
                StepsBeforeImport.of(initiative),
                redactor.mayRead(initiative));
    }

    /** The diagrams of a project. Its forms are visible to users who may see its work in progress. */
    public Lifecycle of(Project project) {
        return new Lifecycle(
                ProjectModels.GATING,
                project.id(),
                project.initiative(),
                project,
                "/projects/" + project.id() + "/diagram",
                Map.of(),
                at -> projects.seesWork(project));
    }

    /**
     * Returns the URL of a process instance's diagram, or null if its lifecycle has no diagram pages.
     *
     * @param lifecycle the lifecycle process
     * @param process instance
     */
    public static @Nullable String path(String life, @Nullable String key, String process) {
        String base = life.equals(Lifecycle.OF_INITIATIVE)
                ? "/initiatives/"
                : life.equals(ProjectModels.GATING) ? "/projects/" : null;
        return base == null || key == null ? null : base + key + "/diagram/" + process;
    }

    /** Returns the process tree, whose root is the lifecycle. */
    public ProcessNode root(Lifecycle lifecycle) {
        return navigation.root(lifecycle);
    }

    /** @param process id of a process of the tree, or null for its root */
    public DiagramView show(Lifecycle lifecycle, @Nullable String process) {
        List<ProcessNode> ancestry = navigation.ancestry(lifecycle, process);
        int depth = ancestry.size() - 1;
        ProcessNode node = ancestry.get(depth);
        List<Crumb> crumbs = navigation.crumbs(lifecycle, ancestry);
        List<ProcessNode> rounds = withEarlierRounds(ancestry);
        ProcessFacts facts = facts(lifecycle, rounds.size() > 1 ? ancestry.get(depth - 1) : node);
        return new DiagramView(
                node,
                crumbs.get(depth).name(),
                navigation.modelName(node),
                crumbs.subList(0, depth),
                models.flowsWalked(node),
                steps(node)
                        .map(it -> line(lifecycle, lastAt(it, rounds), it, facts))
                        .toList(),
                process == null ? navigation.others(lifecycle) : List.of());
    }

    /** What happened at one step of a process. */
    public Step step(Lifecycle lifecycle, String process, String element) {
        List<ProcessNode> ancestry = navigation.ancestry(lifecycle, process);
        ProcessNode node = ancestry.getLast();
        Models.Step step = steps(node)
                .filter(it -> it.id().equals(element))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.diagram-not-found"));
        ProcessFacts facts = facts(lifecycle, node);
        return new Step(
                line(lifecycle, node, step, facts),
                models.documentation(node.definitionId(), element, LocaleContextHolder.getLocale()),
                node.visits().containsKey(element) ? tasks.at(lifecycle, node.id(), element) : List.of(),
                facts.calledAt(element).stream()
                        .map(it -> new Call(navigation.crumb(lifecycle, node, it), facts.of(it)))
                        .toList());
    }

    /** A phase that the council returned runs again with only its reopened steps. The others still count as done. */
    private static List<ProcessNode> withEarlierRounds(List<ProcessNode> ancestry) {
        ProcessNode node = ancestry.getLast();
        if (ancestry.size() == 1 || !node.definition().startsWith("phase-")) {
            return List.of(node);
        }
        Stream<ProcessNode> earlier = ancestry.get(ancestry.size() - 2).children().stream()
                .takeWhile(it -> !it.id().equals(node.id()))
                .filter(it -> it.definition().equals(node.definition()));
        return Stream.concat(earlier, Stream.of(node)).toList();
    }

    /** The latest round that reached the step, or else the latest round. */
    private static ProcessNode lastAt(Models.Step step, List<ProcessNode> rounds) {
        return rounds.stream()
                .filter(it -> it.visits().containsKey(step.id()))
                .reduce((earlier, later) -> later)
                .orElse(rounds.getLast());
    }

    private ProcessFacts facts(Lifecycle lifecycle, ProcessNode node) {
        return loader.load(node, lifecycle.project(), navigation.roots(lifecycle));
    }

    private Stream<Models.Step> steps(ProcessNode node) {
        return models.stepsOf(node.definitionId(), LocaleContextHolder.getLocale()).stream();
    }

    /** A request's review is no vote and no gate, so only its model says what was decided. */
    private StepFacts withChoices(Lifecycle lifecycle, ProcessNode node, Models.Step step, StepFacts facts) {
        if (!lifecycle.isRequest()
                || !facts.decisions().isEmpty()
                || !node.definition().equals(lifecycle.process())) {
            return facts;
        }
        List<Instant> completed = facts.runs().stream()
                .filter(it -> !it.cancelled())
                .flatMap(it -> Stream.ofNullable(it.left()))
                .toList();
        List<String> choices = models.choices(node, step.id(), LocaleContextHolder.getLocale());
        return choices.size() != completed.size()
                ? facts
                : new StepFacts(
                        facts.runs(),
                        facts.people(),
                        IntStream.range(0, choices.size())
                                .mapToObj(i -> new StepDecision(
                                        "DECIDED", choices.get(i), completed.get(i), null, null, null, null, null))
                                .toList());
    }

    private DiagramLine line(Lifecycle lifecycle, ProcessNode node, Models.Step step, ProcessFacts loaded) {
        ProcessFacts all = loaded.inside(node);
        StepFacts facts = withChoices(lifecycle, node, step, all.at(step.id()));
        boolean before = facts.runs().isEmpty()
                && node.definition().equals(lifecycle.process())
                && lifecycle.elsewhere().containsKey(step.id());
        Optional<LocalDate> day = before
                ? lifecycle.elsewhere().getOrDefault(step.id(), Optional.empty())
                : Optional.ofNullable(facts.date()).map(calendar::dayOf);
        return new DiagramLine(
                step.id(),
                step.name(),
                before ? "BEFORE" : facts.state(),
                step.kind(),
                day.orElse(null),
                facts,
                lifecycle.base() + "/" + node.id() + "/steps/" + step.id(),
                all.calledAt(step.id()).stream()
                        .reduce((one, later) -> later)
                        .map(it -> lifecycle.base() + "/" + it.id())
                        .orElse(null),
                tableOf(node, step));
    }

    private @Nullable String tableOf(ProcessNode node, Models.Step step) {
        return models.ruleTasks(node.definitionId(), LocaleContextHolder.getLocale()).stream()
                .filter(it -> it.id().equals(step.id()))
                .map(Models.RuleTask::table)
                .findFirst()
                .orElse(null);
    }
}
