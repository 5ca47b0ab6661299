package org.hito.dashboard.status;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.schedule.DateMove;
import org.hito.operation.plan.YearAction;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.RunningProject;
import org.hito.project.register.RunningProjects;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Rates a single record, such as an overdue task, with the same thresholds as the initiative's status.
 * The page has checked that the reader may see the record.
 */
@Component
public class StatusMarks {

    /** @param reason in a few words; null for a reader who sees only the level */
    public record Mark(Level level, @Nullable String reason) {}

    /** By the kinds that the calendar and the list of pending work use. */
    private static final Map<String, Signal> SIGNALS = Map.of(
            "MILESTONE", Signal.MILESTONE_OVERDUE,
            "ANNUAL_REPORT", Signal.ANNUAL_REPORT_OVERDUE,
            "ACTION", Signal.ACTION_OVERDUE,
            "MEASUREMENT", Signal.MEASUREMENT_OVERDUE,
            "PLEDGE", Signal.PLEDGE_OVERDUE,
            "DELIVERABLE", Signal.DELIVERABLE_OVERDUE);

    private final Decisions decisions;
    private final CommunityCalendar calendar;
    private final RunningProjects projects;
    private final TaskOperations taskList;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final StatusTexts texts;

    StatusMarks(
            Decisions decisions,
            CommunityCalendar calendar,
            RunningProjects projects,
            TaskOperations taskList,
            Initiatives initiatives,
            InitiativeAccess access,
            StatusTexts texts) {
        this.decisions = decisions;
        this.calendar = calendar;
        this.projects = projects;
        this.taskList = taskList;
        this.initiatives = initiatives;
        this.access = access;
        this.texts = texts;
    }

    /** The level of an open record with this due date. Not applicable to a kind that has no effect on the status. */
    public Level due(String kind, LocalDate due) {
        Signal signal = SIGNALS.get(kind);
        return signal == null ? Level.NOT_APPLICABLE : rate(signal, due);
    }

    public Level task(@Nullable TaskRow task) {
        if (task == null || task.held() || task.due() == null) {
            return Level.NOT_APPLICABLE;
        }
        LocalDate due = calendar.dayOf(task.due());
        return rate(new OverdueTask(task, due).signal(), due);
    }

    /** The level of an action of an approved plan. */
    public Level action(YearAction action, List<DateMove> moves) {
        AlertSeverityRater alertSeverityRater = new AlertSeverityRater(decisions);
        LocalDate today = calendar.today();
        return Stream.of(
                        AlertFinder.ofAction(action, "", today),
                        RescheduledItem.of(action, moves, "").alert(today))
                .flatMap(Optional::stream)
                .map(alertSeverityRater::rate)
                .reduce(Level.ON_TRACK, Level::worse);
    }

    /** The worst alert of each of these projects. Projects that need no attention are left out. */
    public Map<UUID, Mark> projects(Collection<UUID> ids) {
        List<RunningProject> running = ids.isEmpty() ? List.of() : projects.withIds(ids);
        if (running.isEmpty()) {
            return Map.of();
        }
        Set<UUID> owners = running.stream().map(RunningProject::initiative).collect(Collectors.toSet());
        List<OverdueTask> tasks = OverdueTask.among(taskList.openInProjects(ids), calendar);
        AlertSeverityRater alertSeverityRater = new AlertSeverityRater(decisions);
        SingletonSupplier<Map<UUID, Sight>> sights = SingletonSupplier.of(() -> access.sights(initiatives.all(owners)));
        Map<UUID, Mark> marks = new HashMap<>();
        for (RunningProject project : running) {
            AlertFinder.ofProject(project, tasks, calendar.today()).stream()
                    .filter(it -> alertSeverityRater.rate(it).needsAttention())
                    .max(Comparator.comparing(alertSeverityRater::rate))
                    .map(it -> new Mark(
                            alertSeverityRater.rate(it),
                            reason(it, sights.obtain().get(project.initiative()))))
                    .ifPresent(it -> marks.put(project.id(), it));
        }
        return marks;
    }

    private @Nullable String reason(Alert alert, @Nullable Sight sight) {
        boolean readable = alert.rule().project() != null || sight == Sight.TEAM || sight == Sight.AUDIT;
        return readable ? texts.of("mark." + alert.signal(), alert.arguments()) : null;
    }

    private Level rate(Signal signal, LocalDate due) {
        long days = ChronoUnit.DAYS.between(due, calendar.today());
        return days > 0 ? new AlertSeverityRater(decisions).rate(signal, days) : Level.ON_TRACK;
    }
}
