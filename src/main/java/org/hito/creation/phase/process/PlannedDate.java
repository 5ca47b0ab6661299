package org.hito.creation.phase.process;

import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.creation.phase.PlannedDates;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Supplies the timer date of the running phase: the end of its milestone's planned day. */
@Component("plannedDate")
public class PlannedDate implements ModelBean {

    private final PlannedDates dates;

    PlannedDate(PlannedDates dates) {
        this.dates = dates;
    }

    public Date of(DelegateExecution execution) {
        return Date.from(
                dates.of(UUID.fromString(execution.getProcessBusinessKey()), ExecutionPhaseResolver.of(execution)));
    }
}
