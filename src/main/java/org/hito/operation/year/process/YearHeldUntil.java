package org.hito.operation.year.process;

import java.time.LocalDate;
import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.initiative.Initiatives;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Gives the BPMN process the date on which the initiative's suspension (hold) ends automatically. */
@Component("yearHeldUntil")
public class YearHeldUntil implements ModelBean {

    private final OperatingYearRepository operatingYearRepository;
    private final Initiatives initiatives;
    private final CommunityCalendar calendar;

    YearHeldUntil(
            OperatingYearRepository operatingYearRepository, Initiatives initiatives, CommunityCalendar calendar) {
        this.operatingYearRepository = operatingYearRepository;
        this.initiatives = initiatives;
        this.calendar = calendar;
    }

    public Date of(DelegateExecution execution) {
        UUID year = UUID.fromString(execution.getProcessBusinessKey());
        LocalDate until =
                initiatives.get(operatingYearRepository.get(year).initiative()).heldUntil();
        return Date.from(until == null ? CommunityCalendar.NEVER : calendar.startOf(until));
    }
}
