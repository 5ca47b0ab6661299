package org.hito.council.condition.process;

import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.council.condition.ConditionDates;
import org.hito.council.condition.ConditionList;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/**
 * Supplies the date of the BPMN timer that fires when a condition of a council's approval is overdue. The timer never
 * fires for a condition that has already lapsed and is being met late.
 */
@Component("conditionOver")
public class ConditionDueTimer implements ModelBean {

    private final ConditionList conditions;
    private final ConditionDates dates;

    ConditionDueTimer(ConditionList conditions, ConditionDates dates) {
        this.conditions = conditions;
        this.dates = dates;
    }

    public Date of(DelegateExecution execution) {
        UUID condition = UUID.fromString(execution.getProcessBusinessKey());
        return Date.from(dates.lapse(conditions.ofTask(condition)));
    }
}
