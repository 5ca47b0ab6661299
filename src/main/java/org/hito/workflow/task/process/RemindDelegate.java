package org.hito.workflow.task.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.workflow.task.step.Reminders;
import org.springframework.stereotype.Component;

/** The service task with which any process model can send a reminder. */
@Component
class RemindDelegate implements JavaDelegate {

    private final Reminders reminders;

    RemindDelegate(Reminders reminders) {
        this.reminders = reminders;
    }

    @Override
    public void execute(DelegateExecution execution) {
        reminders.send(execution);
    }
}
