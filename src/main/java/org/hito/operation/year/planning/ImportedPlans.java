package org.hito.operation.year.planning;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.SharedAuditEvents;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.YearModel;
import org.hito.operation.year.YearStatus;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Stores annual plans that were approved before their initiative came to Hito. The caller checks the permission and asks the council
 * to confirm them.
 */
@Component
public class ImportedPlans {

    /** Their type among the items of an import. */
    public static final String TYPE = "annual-plan";

    private static final String FIRST_REPORT = "UserTask_ReportQuarter";

    /** @param approvedBy in words */
    public record EarlierPlan(
            int year, @Nullable String goal, LocalDate approvedOn, String approvedBy, List<YearAction> actions) {}

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final Processes processes;
    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final AuditLog auditLog;

    ImportedPlans(
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            Processes processes,
            JdbcClient jdbc,
            CommunityCalendar calendar,
            Clock clock,
            AuditLog auditLog) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.processes = processes;
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.clock = clock;
        this.auditLog = auditLog;
    }

    /** Whether the initiative has this year, and not only as an open year that nobody has planned. */
    public boolean exists(UUID initiative, int number) {
        return operatingYearRepository.of(initiative).stream().anyMatch(it -> it.number() == number && !isBlank(it));
    }

    /** Who approved an imported plan; empty for any other. */
    public Optional<String> approver(OperatingYear operatingYear) {
        return operatingYear.approvedElsewhere()
                ? jdbc.sql("SELECT approved_by FROM operation_year WHERE id = ?")
                        .param(operatingYear.id())
                        .query(String.class)
                        .optional()
                        .map(String::valueOf)
                : Optional.empty();
    }

    /**
     * Pass the plans from the latest to the earliest. The latest one that has not ended takes the place of an open year that nobody has
     * planned, and continues with its next progress report. All others are stored as closed years.
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public ImportItem add(UUID initiative, EarlierPlan plan) {
        OperatingYear open = operatingYearRepository.open(initiative).stream()
                .min(Comparator.comparing((OperatingYear it) -> it.number() != plan.year())
                        .thenComparingInt(OperatingYear::number))
                .map(it -> operatingYearRepository.lock(it.id()))
                .orElseThrow();
        boolean running = isBlank(open)
                && plan.year() >= Math.min(open.number(), calendar.today().getYear());
        if (!running && plan.year() >= open.number()) {
            throw new StateConflict("problem.imported-plan-after-open-year", String.valueOf(open.number()));
        }
        UUID id = running ? open.id() : UUID.randomUUID();
        if (running) {
            processes.end(YearModel.ID, List.of(id.toString()));
            auditLog.record(removed(open));
        }
        save(id, initiative, plan, running);
        OperatingYear operatingYear = operatingYearRepository.get(id);
        actions.plan(id, plan.actions());
        auditLog.record(YearAuditWriter.withState(operatingYear, OperationAuditEvents.YEAR_IMPORTED)
                .with("firstQuarter", operatingYear.firstQuarter())
                .with("decidedBy", plan.approvedBy()));
        plan.actions()
                .forEach(it ->
                        auditLog.record(PlanActionAudit.added(operatingYear, SharedAuditEvents.ACTION_PLANNED, it)));
        if (running) {
            processes.startAt(
                    FIRST_REPORT, YearModel.ID, id.toString(), Map.of(YearModel.INITIATIVE, initiative.toString()));
        }
        // The number of the open year is needed to restore it.
        return new ImportItem(TYPE, id, running ? String.valueOf(open.number()) : null);
    }

    private static boolean isBlank(OperatingYear operatingYear) {
        return operatingYear.status() == YearStatus.PLANNING && operatingYear.goal() == null;
    }

    static AuditEntry removed(OperatingYear operatingYear) {
        return YearAuditWriter.of(operatingYear, OperationAuditEvents.YEAR_REMOVED)
                .with(Amendable.RECORD, String.valueOf(operatingYear.number()));
    }

    private void save(UUID id, UUID initiative, EarlierPlan plan, boolean running) {
        Instant now = clock.instant();
        OperatingYear begun = OperatingYear.begun(initiative, plan.year(), calendar.today(), now);
        Instant end = calendar.at(begun.last(), LocalTime.NOON);
        jdbc.sql("""
                        INSERT INTO operation_year (id, initiative, year, status, first_quarter, goal, begun_at, approved_at, approved_by, closed_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        ON CONFLICT (id) DO UPDATE SET year = excluded.year, status = excluded.status, first_quarter = excluded.first_quarter,
                          periods = DEFAULT, goal = excluded.goal, approved_at = excluded.approved_at, approved_by = excluded.approved_by
                        """)
                .params(id, initiative, plan.year(), running ? "APPROVED" : "CLOSED")
                .param(running ? begun.firstQuarter() : 1)
                .param(plan.goal())
                .params(
                        Timestamp.from(now),
                        Timestamp.from(calendar.at(plan.approvedOn(), LocalTime.NOON)),
                        plan.approvedBy())
                .param(running ? null : Timestamp.from(end.isAfter(now) ? now : end))
                .update();
    }
}
