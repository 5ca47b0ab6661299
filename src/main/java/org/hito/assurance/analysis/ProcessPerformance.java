package org.hito.assurance.analysis;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.assurance.analysis.PerformanceReport.PathMetrics;
import org.hito.assurance.analysis.PerformanceReport.ReleaseMetrics;
import org.hito.assurance.analysis.PerformanceReport.StepMetrics;
import org.hito.assurance.analysis.PerformanceScope.Scope;
import org.hito.assurance.analysis.StepDurations.Query;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.engine.ModelBranches;
import org.hito.workflow.engine.ModelBranches.Branch;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.ProcessStatistics;
import org.hito.workflow.engine.ProcessStatistics.Completed;
import org.hito.workflow.engine.ProcessStatistics.Count;
import org.hito.workflow.engine.ProcessStatistics.Definition;
import org.hito.workflow.engine.ProcessStatistics.Passages;
import org.hito.workflow.engine.ProcessStatistics.Punctuality;
import org.hito.workflow.engine.ReleaseNumbers;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Reports the duration and the on-time rate of each step of a process, and how often each path is taken. */
@Component
public class ProcessPerformance {

    private final PerformanceScope scopes;
    private final StepDurations stepDurations;
    private final ProcessStatistics statistics;
    private final ModelBranches branches;
    private final ReleaseNumbers releaseNumbers;
    private final Models models;
    private final Clock clock;
    private final MessageSource messages;

    ProcessPerformance(
            PerformanceScope scopes,
            StepDurations stepDurations,
            ProcessStatistics statistics,
            ModelBranches branches,
            ReleaseNumbers releaseNumbers,
            Models models,
            Clock clock,
            MessageSource messages) {
        this.scopes = scopes;
        this.stepDurations = stepDurations;
        this.statistics = statistics;
        this.branches = branches;
        this.releaseNumbers = releaseNumbers;
        this.models = models;
        this.clock = clock;
        this.messages = messages;
    }

    /**
     * @param release null for all releases together
     * @param compare a second release, or null
     */
    public PerformanceReport report(Query query, @Nullable Integer release, @Nullable Integer compare) {
        Scope scope = scopes.of(query.initiative());
        String process = stepDurations.known(query);
        List<Definition> all = statistics.definitions(process);
        Map<String, Integer> numbers = releaseNumbers.byDeployment();
        Map<Integer, List<Definition>> byRelease = all.stream()
                .filter(it -> numbers.containsKey(it.deployment()))
                .collect(Collectors.groupingBy(it -> numbers.getOrDefault(it.deployment(), 0)));
        return new PerformanceReport(
                process,
                models.name(process, locale()),
                scope.community(),
                scope.disclosure() == Disclosure.ANONYMOUS,
                byRelease.keySet().stream().sorted(Comparator.reverseOrder()).toList(),
                metrics(process, scope, release, release == null ? all : definitions(byRelease, release)),
                compare == null ? null : metrics(process, scope, compare, definitions(byRelease, compare)));
    }

    private static List<Definition> definitions(Map<Integer, List<Definition>> byRelease, int release) {
        List<Definition> definitions = byRelease.get(release);
        if (definitions == null) {
            throw new NotFound("problem.performance-release");
        }
        return definitions;
    }

    private ReleaseMetrics metrics(
            String process, Scope scope, @Nullable Integer release, List<Definition> definitions) {
        return new ReleaseMetrics(
                release,
                definitions.get(0).version(),
                steps(process, scope, definitions),
                paths(process, scope, definitions));
    }

    /** The tasks and calls of the newest definition, and every other element that has a number to show. */
    private List<StepMetrics> steps(String process, Scope scope, List<Definition> definitions) {
        Disclosure disclosure = scope.disclosure();
        Map<String, Completed> completed = statistics.completed(process, scope.runs(), definitions).stream()
                .filter(it -> disclosure.shows(it.count()))
                .collect(Collectors.toMap(Completed::element, it -> it, (one, other) -> one, TreeMap::new));
        Map<String, Punctuality> punctuality =
                statistics.punctuality(process, scope.runs(), definitions, clock.instant()).stream()
                        .collect(Collectors.toMap(Punctuality::element, it -> it));
        Map<String, String> names = new LinkedHashMap<>();
        models.stepsOf(definitions.get(0).id(), locale()).stream()
                .filter(it -> it.kind().human() || completed.containsKey(it.id()))
                .forEach(it -> names.put(it.id(), it.name()));
        completed.keySet().forEach(it -> names.computeIfAbsent(it, id -> distinctName(process, id, names.values())));
        List<StepMetrics> steps = new ArrayList<>();
        names.forEach((element, name) -> {
            Completed done = completed.getOrDefault(element, new Completed(element, Count.NONE, null));
            Punctuality due = punctuality.getOrDefault(element, new Punctuality(element, Count.NONE, 0));
            steps.add(new StepMetrics(
                    element,
                    name,
                    disclosure.shows(done.count()) ? disclosure.cases(done.count()) : null,
                    done.medianSeconds(),
                    disclosure.percent(due.onTime(), due.count())));
        });
        return steps;
    }

    /** A step whose id has changed is counted under each id, and its rows must not look alike. */
    private String distinctName(String process, String element, Collection<String> taken) {
        String name = models.label(process, element, locale());
        return taken.contains(name)
                ? messages.getMessage("performance.earlier-step", new Object[] {name}, locale())
                : name;
    }

    /** The paths of the newest definition, and the earlier ones that have a number to show. */
    private List<PathMetrics> paths(String process, Scope scope, List<Definition> definitions) {
        List<Branch> all = definitions.stream()
                .flatMap(it -> branches.of(it.id()).stream())
                .toList();
        List<Passages> passages = statistics.passages(process, scope.runs(), all, this::answerKey);
        Set<List<String>> listed = new HashSet<>();
        List<PathMetrics> paths = new ArrayList<>();
        for (Branch branch : all) {
            if (listed.add(List.of(branch.source(), answerKey(branch)))) {
                PathMetrics path = path(branch, question(branch, all), passages, scope.disclosure());
                if (branch.definition().equals(definitions.get(0).id()) || path.cases() != null && path.cases() > 0) {
                    paths.add(path);
                }
            }
        }
        return paths;
    }

    /** A named path is the same in all releases that give it this name. Its arrow may move, and a new limit is a new path. */
    private String answerKey(Branch branch) {
        String answer = answer(branch);
        boolean ambiguous = branches.of(branch.definition()).stream()
                .anyMatch(it -> it.source().equals(branch.source())
                        && !it.equals(branch)
                        && answer(it).equals(answer));
        return ambiguous || branch.labels().contains(branch.target()) ? branch.flow() : answer;
    }

    private String answer(Branch branch) {
        return branch.labels().stream().map(it -> label(branch, it)).collect(Collectors.joining(" / "));
    }

    /** Gateways with the same name are distinguished by the step before them. */
    private String question(Branch branch, List<Branch> all) {
        String name = label(branch, branch.source());
        boolean shared = all.stream()
                .anyMatch(it -> it.definition().equals(branch.definition())
                        && !it.source().equals(branch.source())
                        && label(it, it.source()).equals(name));
        return shared ? label(branch, branch.previous()) + " · " + name : name;
    }

    private String label(Branch branch, String element) {
        return models.labelIn(branch.definition(), element, locale());
    }

    private PathMetrics path(Branch branch, String question, List<Passages> passages, Disclosure disclosure) {
        Map<@Nullable String, Count> byFlow = new HashMap<>();
        passages.stream()
                .filter(it -> it.source().equals(branch.source()))
                .forEach(it -> byFlow.put(it.flow(), it.count()));
        Count total = Objects.requireNonNullElse(byFlow.remove(null), Count.NONE);
        Count taken = byFlow.getOrDefault(answerKey(branch), Count.NONE);
        boolean shown = disclosure.showsChoice(List.copyOf(byFlow.values()));
        return new PathMetrics(
                branch.flow(),
                question,
                answer(branch),
                shown ? disclosure.cases(taken) : null,
                shown ? disclosure.percent(taken.cases(), total) : null);
    }

    private static Locale locale() {
        return LocaleContextHolder.getLocale();
    }
}
