package org.hito.council.condition.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.council.condition.LapseCondition;
import org.hito.workflow.task.step.Reminders;
import org.springframework.stereotype.Component;

/** The process step that reminds the person responsible for a condition of a council's approval that it is due soon. */
@Component
class RemindOwnerDelegate implements JavaDelegate {

    private final LapseCondition conditions;
    private final Reminders reminders;

    RemindOwnerDelegate(LapseCondition conditions, Reminders reminders) {
        this.conditions = conditions;
        this.reminders = reminders;
    }

    @Override
    public void execute(DelegateExecution execution) {
        if (reminders.sendIfBorrowed(execution)) {
            return;
        }
        conditions.remind(UUID.fromString(execution.getProcessBusinessKey()));
    }
}
