package org.hito.operation.year.lifecycle;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditLog;
import org.hito.audit.SharedAuditEvents;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.ActionsContinued;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.BeginYear;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.ReportingPeriod;
import org.hito.operation.year.UnfinishedPredecessors;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.action.ActionBaselines;
import org.hito.operation.year.action.ContinuedProgress;
import org.hito.operation.year.amendment.PlanEdits;
import org.hito.operation.year.planning.YearEndReminders;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Takes an initiative through an operating year: stores the annual plan, records each progress report, and closes the
 * year after the council's decision.
 */
@Component
public class YearLifecycle {

    /** @param note null keeps the previous note */
    public record Progress(int percent, @Nullable String note) {}

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final ActionBaselines baselines;
    private final UnfinishedPredecessors predecessors;
    private final BeginYear beginYear;
    private final CommunityCalendar calendar;
    private final AuditLog auditLog;
    private final Clock clock;
    private final ApplicationEventPublisher events;
    private final YearEndReminders reminders;
    private final PlanEdits edits;
    private final ContinuedProgress continued;

    YearLifecycle(
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            ActionBaselines baselines,
            UnfinishedPredecessors predecessors,
            BeginYear beginYear,
            CommunityCalendar calendar,
            AuditLog auditLog,
            Clock clock,
            ApplicationEventPublisher events,
            YearEndReminders reminders,
            PlanEdits edits,
            ContinuedProgress continued) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.baselines = baselines;
        this.predecessors = predecessors;
        this.beginYear = beginYear;
        this.calendar = calendar;
        this.auditLog = auditLog;
        this.clock = clock;
        this.events = events;
        this.reminders = reminders;
        this.edits = edits;
        this.continued = continued;
    }

    /** An action carried over from the previous year keeps its progress. Actions are matched by name. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void plan(UUID id, String goal, List<YearAction> planned) {
        OperatingYear operatingYear = operatingYearRepository.change(id, it -> it.planned(goal));
        List<YearAction> replaced = actions.of(id);
        List<YearAction> unfinished = operatingYearRepository
                .before(operatingYear)
                .map(it -> actions.of(it.id()).stream()
                        .filter(action -> !action.done())
                        .toList())
                .orElse(List.of());
        Map<String, Integer> before =
                unfinished.stream().collect(Collectors.toMap(YearAction::name, YearAction::progress, Math::max));
        List<YearAction> plan = planned.stream()
                .map(it -> it.progressed(before.getOrDefault(it.name(), 0), null))
                .toList();
        operatingYearRepository.before(operatingYear).ifPresent(it -> edits.checkNextPlan(it, plan));
        plan.forEach(it -> edits.checkDates(operatingYear, it.name(), it.start(), it.end()));
        actions.plan(id, plan);
        replaced.forEach(
                it -> auditLog.record(PlanActionAudit.entry(operatingYear, SharedAuditEvents.ACTION_REMOVED, it)));
        plan.forEach(it -> auditLog.record(PlanActionAudit.added(operatingYear, SharedAuditEvents.ACTION_PLANNED, it)));
        events.publishEvent(ActionsContinued.match(replaced.isEmpty() ? unfinished : replaced, planned));
    }

    /** Sets the number of reporting periods of a year that is being planned. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void setPeriods(UUID id, int periods) {
        if (operatingYearRepository.get(id).periods() != periods) {
            OperatingYear operatingYear = operatingYearRepository.change(id, it -> it.withPeriods(periods));
            auditLog.record(YearAuditWriter.of(operatingYear, OperationAuditEvents.YEAR_PERIODS_CHANGED)
                    .with(YearRecords.PERIODS, periods));
        }
    }

    /** Records the progress of each action, given in the order of {@link YearActions#reportRows}. Returns the {@link ReportingPeriod#countdown}. */
    @Transactional(propagation = Propagation.MANDATORY)
    public int reportPeriod(UUID id, List<Progress> progressReports) {
        OperatingYear operatingYear = operatingYearRepository.change(id, OperatingYear::quarterReported);
        List<Optional<YearAction>> plan = actions.reportRows(id);
        List<UUID> begun = new ArrayList<>();
        // An action may have been added since the report was validated.
        for (int i = 0; i < Math.min(plan.size(), progressReports.size()); i++) {
            YearAction action = plan.get(i).orElse(null);
            if (action == null) {
                continue;
            }
            Progress now = progressReports.get(i);
            if (now.percent() != action.progress() || now.note() != null) {
                baselines.freezeIfStarting(operatingYear, action, now.percent());
                YearAction reported =
                        action.progressed(now.percent(), now.note()).begunBy(calendar.today());
                actions.change(reported);
                auditLog.record(
                        PlanActionAudit.changed(operatingYear, SharedAuditEvents.ACTION_REPORTED, action, reported)
                                .with("progress", String.valueOf(now.percent())));
                continued.follow(operatingYear, action, reported);
            }
            if (action.ahead() && now.percent() > 0) {
                begun.add(action.id());
            }
        }
        actions.renumber(id);
        predecessors.logEarlyStarts(operatingYear, begun);
        return operatingYear.period(operatingYear.reported() - 1).countdown();
    }

    /** Closes the year and begins the next unless it was planned ahead, after the council lets the initiative continue. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void close(UUID id) {
        OperatingYear operatingYear = operatingYearRepository.change(id, it -> it.closed(clock.instant()));
        auditLog.record(YearAuditWriter.withState(operatingYear, OperationAuditEvents.YEAR_CLOSED));
        reminders.closed(operatingYear);
        beginYear.execute(operatingYear.initiative());
    }

    /** Closes the last year, after the council decides to close the initiative. */
    @Transactional(propagation = Propagation.MANDATORY)
    public OperatingYear end(UUID id) {
        OperatingYear operatingYear = operatingYearRepository.change(id, it -> it.closed(clock.instant()));
        auditLog.record(YearAuditWriter.withState(operatingYear, OperationAuditEvents.YEAR_ENDED));
        return operatingYear;
    }
}
