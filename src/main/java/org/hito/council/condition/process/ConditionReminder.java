package org.hito.council.condition.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.council.condition.ConditionDates;
import org.hito.council.condition.ConditionList;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/**
 * Supplies the BPMN timer expression for the reminder that a condition of a council's approval is due soon. It is a
 * cycle rather than a date, so that a timer remains to be moved if the due date is extended after the reminder. The
 * cycle's second run is never reached on its own.
 */
@Component("conditionReminder")
public class ConditionReminder implements ModelBean {

    private static final String ONE_TURN = "P100Y";

    private final ConditionList conditions;
    private final ConditionDates dates;

    ConditionReminder(ConditionList conditions, ConditionDates dates) {
        this.conditions = conditions;
        this.dates = dates;
    }

    public String of(DelegateExecution execution) {
        UUID condition = UUID.fromString(execution.getProcessBusinessKey());
        return "R/" + dates.reminder(conditions.ofTask(condition).due()) + "/" + ONE_TURN;
    }
}
