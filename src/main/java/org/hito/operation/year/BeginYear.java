package org.hito.operation.year;

import java.time.Clock;
import java.time.LocalDate;
import java.time.Month;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Begins the next year of an operating initiative: the current year, or the one after its last closed year. An initiative
 * imported late in a year already has a plan for it, so it begins with the next.
 */
@Component
public class BeginYear {

    private static final Month LATE = Month.OCTOBER;

    private final Initiatives initiatives;
    private final OperatingYearRepository operatingYearRepository;
    private final Processes processes;
    private final AuditLog auditLog;
    private final CommunityCalendar calendar;
    private final Clock clock;

    BeginYear(
            Initiatives initiatives,
            OperatingYearRepository operatingYearRepository,
            Processes processes,
            AuditLog auditLog,
            CommunityCalendar calendar,
            Clock clock) {
        this.initiatives = initiatives;
        this.operatingYearRepository = operatingYearRepository;
        this.processes = processes;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.clock = clock;
    }

    /** Does nothing while a year is open. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID initiative) {
        if (operatingYearRepository.open(initiative).isEmpty()) {
            next(initiative);
        }
    }

    /** Begins the year after the newest one, whether or not that is still open. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void next(UUID initiative) {
        LocalDate today = calendar.today();
        Optional<OperatingYear> before =
                operatingYearRepository.of(initiative).stream().findFirst();
        Optional<OperatingYear> again = before.filter(it -> it.endedUnplanned() && it.number() >= today.getYear());
        if (again.isPresent()) {
            begun(operatingYearRepository.change(again.get().id(), it -> it.reopened(today)));
            return;
        }
        int next = before.map(last -> Math.max(last.number() + 1, today.getYear()))
                .orElseGet(() -> first(
                        initiatives
                                .get(initiative)
                                .milestone(Phase.IMPLEMENTATION)
                                .broughtIn(),
                        today));
        OperatingYear operatingYear = OperatingYear.begun(initiative, next, today, clock.instant());
        if (operatingYearRepository.add(operatingYear)) {
            begun(operatingYear);
        }
    }

    static int first(boolean broughtIn, LocalDate today) {
        return broughtIn && today.getMonth().compareTo(LATE) >= 0 ? today.getYear() + 1 : today.getYear();
    }

    public void begun(OperatingYear operatingYear) {
        auditLog.record(YearAuditWriter.withState(operatingYear, OperationAuditEvents.YEAR_BEGUN)
                .with("firstQuarter", operatingYear.firstQuarter()));
        processes.start(
                YearModel.ID,
                operatingYear.id().toString(),
                Map.of(YearModel.INITIATIVE, operatingYear.initiative().toString()));
    }
}
