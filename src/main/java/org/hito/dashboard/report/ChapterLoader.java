package org.hito.dashboard.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.record.KnownDifferences;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionRegister;
import org.hito.dashboard.timeline.Timeline;
import org.hito.operation.year.ReadYear;
import org.hito.operation.year.RunningYear;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.CommunityCalendar;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectSummary;
import org.springframework.stereotype.Component;

/** Loads the details that only the PDF and the workbook have, for a batch of initiatives. */
@Component
class ChapterLoader {

    private final PeriodEnd periodEnd;
    private final DecisionRegister decisions;
    private final ReadYear readYear;
    private final ProjectList projects;
    private final Participation participation;
    private final KnownDifferences differences;
    private final CommunityCalendar calendar;

    ChapterLoader(
            PeriodEnd periodEnd,
            DecisionRegister decisions,
            ReadYear readYear,
            ProjectList projects,
            Participation participation,
            KnownDifferences differences,
            CommunityCalendar calendar) {
        this.periodEnd = periodEnd;
        this.decisions = decisions;
        this.readYear = readYear;
        this.projects = projects;
        this.participation = participation;
        this.differences = differences;
        this.calendar = calendar;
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
                .read(period, () -> ids.stream()
                        .filter(state.recorded()::contains)
                        .collect(Collectors.toMap(it -> it, participation::firms)))
                .orElse(Map.of());
        return lines.stream()
                .map(line -> {
                    UUID id = line.initiative().id();
                    RunningYear year = state.years().get(id);
                    return new ReportChapter(
                            line,
                            period.to(),
                            summary.fundsOf(line),
                            summary.pending().stream()
                                    .filter(it -> it.initiative().equals(id))
                                    .toList(),
                            decisionsOf.getOrDefault(id, List.of()),
                            year,
                            year != null && readYear.hasUnapprovedChanges(year.year()),
                            state.indicators().getOrDefault(id, List.of()),
                            projectsOf.getOrDefault(id, List.of()),
                            Objects.requireNonNullElseGet(firmsThen.get(id), () -> participation.firms(id)),
                            isChanged(AuditStream.initiative(id)));
                })
                .toList();
    }

    private List<ProjectSummary> projects(List<UUID> ids, Set<UUID> recorded, ReportPeriod period) {
        if (!periodEnd.isPast(period)) {
            return projects.in(ids);
        }
        Set<UUID> visible = new HashSet<>();
        List<ProjectSummary> today = projects.in(ids);
        today.forEach(it -> visible.add(it.id()));
        List<ProjectSummary> all = new ArrayList<>(periodEnd
                .read(
                        period,
                        () -> projects.in(
                                ids.stream().filter(recorded::contains).toList()))
                .orElse(List.of()));
        all.removeIf(it -> !visible.remove(it.id()));
        today.stream()
                .filter(it -> visible.contains(it.id())
                        && !calendar.dayOf(it.proposedAt()).isAfter(period.to()))
                .forEach(all::add);
        return projects.spentBy(all, period.to());
    }

    private boolean isChanged(AuditStream history) {
        return differences.isBroken(history) || differences.current().stream().anyMatch(it -> it.concerns(history));
    }
}
