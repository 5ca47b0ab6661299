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
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Begins the next year of an operating initiative: the current year, or the one after its last closed year. An initiative
 * imported late in a year already has a plan for it, so it begins with the next.
 */
@Component
class BeginYear {

    private static final Month LATE = Month.OCTOBER;

    private final Initiatives initiatives;
    private final Years years;
    private final Processes processes;
    private final AuditLog auditLog;
    private final CommunityCalendar calendar;
    private final Clock clock;

    BeginYear(
            Initiatives initiatives,
            Years years,
            Processes processes,
            AuditLog auditLog,
            CommunityCalendar calendar,
            Clock clock) {
        this.initiatives = initiatives;
        this.years = years;
        this.processes = processes;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    void execute(UUID initiative) {
        LocalDate today = calendar.today();
        Optional<Year> before = years.of(initiative).stream().findFirst();
        Optional<Year> again = before.filter(it -> it.endedUnplanned() && it.number() >= today.getYear());
        if (again.isPresent()) {
            begun(years.change(again.get().id(), Year::begunAgain));
            return;
        }
        int next = before.map(last -> Math.max(last.number() + 1, today.getYear()))
                .orElseGet(() -> first(
                        initiatives
                                .get(initiative)
                                .milestone(Phase.IMPLEMENTATION)
                                .broughtIn(),
                        today));
        Year year = Year.begun(initiative, next, today, clock.instant());
        if (years.add(year)) {
            begun(year);
        }
    }

    static int first(boolean broughtIn, LocalDate today) {
        return broughtIn && today.getMonth().compareTo(LATE) >= 0 ? today.getYear() + 1 : today.getYear();
    }

    void begun(Year year) {
        auditLog.record(YearTrail.standing(year, "operation.year-begun").with("firstQuarter", year.firstQuarter()));
        processes.start(
                YearModel.ID,
                year.id().toString(),
                Map.of(YearModel.INITIATIVE, year.initiative().toString()));
    }
}
