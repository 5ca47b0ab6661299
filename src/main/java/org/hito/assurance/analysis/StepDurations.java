package org.hito.assurance.analysis;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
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
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.history.AuditLogBrowser;
import org.hito.history.AuditNames;
import org.hito.history.LiveDiagram;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.StepTimes;
import org.hito.workflow.engine.StepTimes.Stay;
import org.hito.workflow.engine.StepTimes.StepDuration;
import org.hito.workflow.task.TaskCaptions;
import org.hito.workflow.task.step.TasksOfProcess;
import org.hito.workflow.task.step.TasksOfProcess.TaskOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Reports how long each step of a process took, and what is waiting there now. Auditors see all initiatives; the people who
 * work in an initiative see that one.
 */
@Schema(name = "TimesOfSteps")
@Component
public class StepDurations {

    public static final int LONGEST = 50;

    private static final String WHOLE_LIFE = "initiative-lifecycle";

    /**
     * @param initiative the initiative to report on, or null for all
     * @param model the process model, or null for the initiative lifecycle
     */
    public record Query(@Nullable UUID initiative, @Nullable String model) {

        public String process() {
            return model == null || model.isBlank() ? WHOLE_LIFE : model;
        }
    }

    /** @param calls the model that the step calls, or null */
    public record Line(
            StepDuration taken, String name, @Nullable String calls) {}

    /** @param longest the step with the longest median duration, or null if no step has been completed */
    public record Report(
            String model,
            String name,
            List<Line> lines,
            @Nullable Line longest) {}

    /**
     * One execution of a step.
     *
     * @param about the name of the initiative, project or other subject; empty if it no longer has one
     * @param path the step's URL in the subject's diagram, or null if the subject has no diagram
     * @param task the step's task, or null if it waited for something else
     */
    public record Case(
            String step,
            String about,
            Duration took,
            Stay stay,
            @Nullable String path,
            @Nullable String task) {}

    private final AuditLogBrowser auditLogBrowser;
    private final InitiativeAccess access;
    private final StepTimes times;
    private final Models models;
    private final TasksOfProcess tasks;
    private final TaskCaptions captions;
    private final AuditNames names;
    private final Clock clock;

    StepDurations(
            AuditLogBrowser auditLogBrowser,
            InitiativeAccess access,
            StepTimes times,
            Models models,
            TasksOfProcess tasks,
            TaskCaptions captions,
            AuditNames names,
            Clock clock) {
        this.auditLogBrowser = auditLogBrowser;
        this.access = access;
        this.times = times;
        this.models = models;
        this.tasks = tasks;
        this.captions = captions;
        this.names = names;
        this.clock = clock;
    }

    /** The models' names by key, sorted by name. */
    public Map<String, String> models() {
        return models.processes().stream()
                .collect(Collectors.toMap(it -> it, it -> models.name(it, locale())))
                .entrySet()
                .stream()
                .sorted(Map.Entry.comparingByValue())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, LinkedHashMap::new));
    }

    /** The steps that were ever reached, in the order of the diagram. */
    public Report show(Query query) {
        Collection<String> keys = keys(query);
        String process = known(query);
        List<Models.Step> steps = models.steps(process, locale());
        List<String> order = steps.stream().map(Models.Step::id).toList();
        Map<String, String> calls = steps.stream()
                .filter(it -> it.calls() != null)
                .collect(Collectors.toMap(Models.Step::id, it -> Objects.requireNonNull(it.calls())));
        List<Line> lines = times.of(process, keys).stream()
                .sorted(Comparator.comparingInt(it -> position(order, it.element())))
                .map(it -> new Line(it, models.label(process, it.element(), locale()), calls.get(it.element())))
                .toList();
        return new Report(
                process,
                models.name(process, locale()),
                lines,
                lines.stream()
                        .filter(it -> it.taken().median() != null)
                        .max(Comparator.comparing(
                                it -> Objects.requireNonNull(it.taken().median())))
                        .orElse(null));
    }

    /** The longest executions, including those that are still waiting. */
    public List<Case> longest(Query query, @Nullable String element) {
        Collection<String> keys = keys(query);
        String process = known(query);
        Instant now = clock.instant();
        List<Stay> stays =
                times.longest(process, element == null || element.isBlank() ? null : element, keys, now, LONGEST);
        Set<String> steps =
                models.steps(process, locale()).stream().map(Models.Step::id).collect(Collectors.toSet());
        Map<Stay, String> done = tasksAt(stays);
        Map<String, String> about = captions.fullCaptions(Set.copyOf(done.values()));
        Map<UUID, String> lives = names.all(stays.stream()
                .map(Stay::key)
                .filter(Objects::nonNull)
                .flatMap(it -> Ids.find(it).stream())
                .collect(Collectors.toSet()));
        return stays.stream()
                .map(it -> new Case(
                        models.label(process, it.element(), locale()),
                        about.getOrDefault(done.getOrDefault(it, ""), subjectName(it, lives)),
                        Duration.between(it.from(), it.until() == null ? now : it.until()),
                        it,
                        path(it, steps),
                        done.get(it)))
                .toList();
    }

    /** The step's URL in its subject's diagram. A gateway has no page of its own. */
    private static @Nullable String path(Stay stay, Set<String> steps) {
        String diagram = LiveDiagram.path(stay.root(), stay.key(), stay.process());
        return diagram == null || !steps.contains(stay.element()) ? diagram : diagram + "/steps/" + stay.element();
    }

    /** The task that was created when each step was reached. */
    private Map<Stay, String> tasksAt(List<Stay> stays) {
        Map<String, List<TaskOf>> known =
                tasks.of(stays.stream().map(Stay::process).collect(Collectors.toSet())).stream()
                        .collect(Collectors.groupingBy(it -> it.processInstance() + it.element()));
        Map<Stay, String> found = new HashMap<>();
        stays.forEach(stay -> known.getOrDefault(stay.process() + stay.element(), List.of()).stream()
                .min(Comparator.comparing(
                        it -> Duration.between(stay.from(), it.created()).abs()))
                .ifPresent(it -> found.put(stay, it.id())));
        return found;
    }

    private static String subjectName(Stay stay, Map<UUID, String> lives) {
        return stay.key() == null ? "" : Ids.find(stay.key()).map(lives::get).orElse("");
    }

    /** The business keys that belong to the initiative; null for all initiatives. */
    private @Nullable Collection<String> keys(Query query) {
        if (query.initiative == null) {
            auditLogBrowser.requireAuditor();
            return null;
        }
        UUID initiative = access.requireWorkAccess(query.initiative).id();
        Set<String> keys = new HashSet<>(tasks.keysIn(initiative));
        keys.add(initiative.toString());
        return keys;
    }

    String known(Query query) {
        if (!models.processes().contains(query.process())) {
            throw new NotFound("problem.model-not-found");
        }
        return query.process();
    }

    /** Steps that the current diagram no longer has come last. */
    private static int position(List<String> order, String element) {
        int place = order.indexOf(element);
        return place < 0 ? order.size() : place;
    }

    private static Locale locale() {
        return LocaleContextHolder.getLocale();
    }
}
