package org.hito.dashboard.report;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.record.KnownDifferences;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionRegister;
import org.hito.dashboard.timeline.Timeline;
import org.hito.operation.year.budget.YearBudget;
import org.hito.operation.year.query.YearBudgets;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectSummary;
import org.springframework.stereotype.Component;

/** Loads the details that only the PDF and the workbook have, for a batch of initiatives. */
@Component
class ChapterLoader {

    private final PeriodEnd periodEnd;
    private final DecisionRegister decisions;
    private final ProjectList projects;
    private final Participation participation;
    private final KnownDifferences differences;
    private final CommunityCalendar calendar;
    private final YearBudgets budgets;

    ChapterLoader(
            PeriodEnd periodEnd,
            DecisionRegister decisions,
            ProjectList projects,
            Participation participation,
            KnownDifferences differences,
            CommunityCalendar calendar,
            YearBudgets budgets) {
        this.periodEnd = periodEnd;
        this.decisions = decisions;
        this.projects = projects;
        this.participation = participation;
        this.differences = differences;
        this.calendar = calendar;
        this.budgets = budgets;
    }

    List<ReportChapter> of(
            List<Timeline.Line> lines,
            ExecutiveSummary summary,
            PeriodStates.PeriodState state,
            ReportPeriod period,
            ReportPeriod decided) {
        List<UUID> ids = PeriodStates.ids(lines);
        Map<UUID, List<Decision>> decisionsOf = decisions.ofEach(ids, decided.from(), decided.to(), Integer.MAX_VALUE);
        Map<UUID, List<ProjectSummary>> projectsOf = projects(ids, state.recorded(), period).stream()
                .collect(Collectors.groupingBy(ProjectSummary::initiative));
        Map<UUID, List<RegisteredParticipant>> firmsThen = periodEnd
                .read(
                        period,
                        () -> ids.stream()
                                .filter(state.recorded()::contains)
                                .collect(Collectors.toMap(it -> it, participation::firms)))
                .orElse(Map.of());
        Map<UUID, YearBudget> budgetsThen =
                periodEnd.readInYear(period, () -> budgets(ids, state)).orElse(Map.of());
        Map<UUID, YearBudget> budgetsOf = new HashMap<>(budgetsThen);
        budgetsOf.putAll(
                budgets(ids.stream().filter(it -> !budgetsThen.containsKey(it)).toList(), state));
        boolean past = periodEnd.isPast(period);
        return lines.stream()
                .map(line -> {
                    UUID id = line.initiative().id();

                    return new ReportChapter(
                            line,
                            period.to(),
                            summary.fundsOf(line),
                            summary.pending().stream()
                                    .filter(it -> it.initiative().equals(id))
                                    .toList(),
                            decisionsOf.getOrDefault(id, List.of()),
                            state.years().get(id),
                            budgetsOf.getOrDefault(id, YearBudget.NONE),
                            state.indicators().getOrDefault(id, List.of()),
                            projectsOf.getOrDefault(id, List.of()),
                            past ? firmsThen.getOrDefault(id, List.of()) : participation.firms(id),
                            !past || state.recorded().contains(id),
                            isChanged(AuditStream.initiative(id)));
                })
                .toList();
    }

    /** Leaves out the plans without actions, which is how a plan that was imported later reads in the past. */
    private Map<UUID, YearBudget> budgets(List<UUID> ids, PeriodStates.PeriodState state) {
        return ids.stream()
                .flatMap(it -> Stream.ofNullable(state.years().get(it)))
                .map(it -> Map.entry(it.year().initiative(), budgets.of(it.year())))
                .filter(it -> !it.getValue().actions().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private List<ProjectSummary> projects(List<UUID> ids, Set<UUID> recorded, ReportPeriod period) {
        if (!periodEnd.isPast(period)) {
            return projects.in(ids);
        }
        Map<UUID, ProjectSummary> today = projects.in(ids).stream()
                .collect(Collectors.toMap(ProjectSummary::id, it -> it, (first, same) -> first, LinkedHashMap::new));
        Map<UUID, ProjectSummary> shown = new LinkedHashMap<>();
        periodEnd
                .read(
                        period,
                        () -> projects.in(
                                ids.stream().filter(recorded::contains).toList()))
                .orElse(List.of())
                .stream()
                .filter(it -> today.containsKey(it.id()))
                .forEach(it -> shown.put(it.id(), it));
        today.values().stream()
                .filter(it -> recorded.contains(it.initiative()))
                .filter(it -> !calendar.dayOf(it.proposedAt()).isAfter(period.to()))
                .forEach(it -> shown.putIfAbsent(it.id(), it));
        return projects.spentBy(List.copyOf(shown.values()), period.to());
    }

    private boolean isChanged(AuditStream history) {
        return differences.isBroken(history) || differences.current().stream().anyMatch(it -> it.concerns(history));
    }
}
