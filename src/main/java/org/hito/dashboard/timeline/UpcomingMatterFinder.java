package org.hito.dashboard.timeline;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.TrackedCondition;
import org.hito.council.round.ConditionStatus;
import org.hito.dashboard.timeline.UpcomingMatter.Kind;
import org.hito.dashboard.timeline.UpcomingMatter.MissingStep;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.project.register.Gate;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectSummary;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Finds the matters that initiatives will submit to their councils: milestones, annual plans and reports, large projects,
 * and conditions that are nearly due.
 */
@Component
class UpcomingMatterFinder {

    /** Hito's own choice: a condition is listed from this many working days before its due date. */
    private static final int SOON = 10;

    private static final String YEAR = "operating-year";

    private final TaskOperations tasks;
    private final MyTasks myTasks;
    private final TaskNames names;
    private final RemainingStepsFinder remainingStepsFinder;
    private final ProjectList projects;
    private final ConditionList conditions;
    private final Indicators indicators;
    private final CommunityCalendar calendar;
    private final WorkingDays days;
    private final MessageSource messages;

    UpcomingMatterFinder(
            TaskOperations tasks,
            MyTasks myTasks,
            TaskNames names,
            RemainingStepsFinder remainingStepsFinder,
            ProjectList projects,
            ConditionList conditions,
            Indicators indicators,
            CommunityCalendar calendar,
            WorkingDays days,
            MessageSource messages) {
        this.tasks = tasks;
        this.myTasks = myTasks;
        this.names = names;
        this.remainingStepsFinder = remainingStepsFinder;
        this.projects = projects;
        this.conditions = conditions;
        this.indicators = indicators;
        this.calendar = calendar;
        this.days = days;
        this.messages = messages;
    }

    /**
     * Returns the upcoming matters by body id.
     *
     * @param initiatives active initiatives whose team includes the user
     */
    Map<UUID, List<UpcomingMatter>> of(List<Initiative> initiatives) {
        Map<UUID, Initiative> known = initiatives.stream().collect(toMap(Initiative::id, Function.identity()));
        if (known.isEmpty()) {
            return Map.of();
        }
        List<TaskRow> open = tasks.openIn(known.keySet());
        Set<String> mine = myTasks.doable(open.stream().map(TaskRow::id).toList());
        List<UpcomingMatter> coming = new ArrayList<>(phasesAndYears(known, open, mine));
        coming.addAll(projects(known, open, mine));
        coming.addAll(conditions(known));
        return coming.stream()
                .collect(groupingBy(it -> Objects.requireNonNull(
                        Objects.requireNonNull(known.get(it.initiative())).body())));
    }

    /** The matters from phases and operating years in progress. */
    private List<UpcomingMatter> phasesAndYears(Map<UUID, Initiative> known, List<TaskRow> open, Set<String> mine) {
        Map<UUID, List<Indicator>> unfixed = indicators.withoutBaseline(known.keySet());
        return open.stream()
                .filter(it -> it.process().startsWith("phase-") || it.process().equals(YEAR))
                .collect(groupingBy(TaskRow::processInstance))
                .values()
                .stream()
                .flatMap(rows -> remainingStepsFinder.of(rows, mine).stream().map(remainingSteps -> {
                    Initiative initiative =
                            Objects.requireNonNull(known.get(rows.get(0).initiative()));
                    Kind kind = kind(remainingSteps.last());
                    List<MissingStep> lacks = new ArrayList<>(remainingSteps.lacks());
                    if (kind == Kind.YEAR_REPORT) {
                        unfixed.getOrDefault(initiative.id(), List.of()).forEach(it -> lacks.add(baseline(it)));
                    }
                    return coming(
                            kind,
                            kind == Kind.MILESTONE ? milestone(initiative) : "",
                            initiative,
                            null,
                            path(rows, mine, initiative),
                            lacks);
                }))
                .toList();
    }

    private static Kind kind(String last) {
        return switch (last) {
            case "UserTask_PlanYear" -> Kind.YEAR_PLAN;
            case "UserTask_ReportYear" -> Kind.YEAR_REPORT;
            default -> Kind.MILESTONE;
        };
    }

    private String milestone(Initiative initiative) {
        Phase phase = Objects.requireNonNull(initiative.phase());
        return translate("creation.milestone", phase.number(), translate("creation.milestone." + phase));
    }

    /** Without a baseline, the year's effect on an indicator cannot be measured. */
    private MissingStep baseline(Indicator it) {
        return new MissingStep(
                translate("portfolio.ahead.baseline", it.name()), List.of(), "/indicators/" + it.id() + "/baseline");
    }

    /** Projects in formulation that are large enough for the council to decide on their funding. */
    private List<UpcomingMatter> projects(Map<UUID, Initiative> known, List<TaskRow> open, Set<String> mine) {
        Map<UUID, List<TaskRow>> work = open.stream()
                .filter(it -> it.project() != null && it.seat() == null)
                .collect(groupingBy(it -> Objects.requireNonNull(it.project())));
        return projects.at(Gate.G2, known.keySet()).stream()
                .filter(it -> it.macro() && work.containsKey(it.id()))
                .map(it -> project(
                        it,
                        Objects.requireNonNull(known.get(it.initiative())),
                        work.getOrDefault(it.id(), List.of()),
                        mine))
                .toList();
    }

    private UpcomingMatter project(
            ProjectSummary project, Initiative initiative, List<TaskRow> work, Set<String> mine) {
        return coming(
                Kind.PROJECT,
                project.name(),
                initiative,
                null,
                "/projects/" + project.id(),
                work.stream()
                        .map(it -> new MissingStep(
                                names.of(it), List.of(), mine.contains(it.id()) ? "/tasks/" + it.id() : null))
                        .toList());
    }

    /**
     * Conditions that the council could extend or waive. Those with a motion are omitted, because they are already before
     * the council.
     */
    private List<UpcomingMatter> conditions(Map<UUID, Initiative> known) {
        LocalDate soon = days.plus(calendar.today(), SOON);
        return conditions.pending(known.keySet(), soon).stream()
                .filter(it -> it.motion() == null && it.status() != ConditionStatus.SHOWN)
                .map(it -> condition(it, Objects.requireNonNull(known.get(it.initiative()))))
                .toList();
    }

    private static UpcomingMatter condition(TrackedCondition it, Initiative initiative) {
        return coming(Kind.CONDITION, it.text(), initiative, it.due(), "/conditions/" + it.id(), List.of());
    }

    private String translate(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }

    /** Links to the task if it is the only open one and the user may do it; otherwise to the initiative. */
    private static String path(List<TaskRow> rows, Set<String> mine, Initiative initiative) {
        String only = rows.get(0).id();
        return rows.size() == 1 && mine.contains(only) ? "/tasks/" + only : "/initiatives/" + initiative.id();
    }

    private static UpcomingMatter coming(
            Kind kind,
            String name,
            Initiative initiative,
            @Nullable LocalDate due,
            String path,
            List<MissingStep> lacks) {
        return new UpcomingMatter(kind, name, initiative.id(), initiative.name(), due, path, lacks);
    }
}
