package org.hito.creation.phase.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.phase.NotifyDelay;
import org.hito.workflow.task.step.Reminders;
import org.springframework.stereotype.Component;

/** Sends the notification that the phase has passed its planned date. */
@Component
class NotifyDelayDelegate implements JavaDelegate {

    private final NotifyDelay notifyDelay;
    private final Reminders reminders;

    NotifyDelayDelegate(NotifyDelay notifyDelay, Reminders reminders) {
        this.notifyDelay = notifyDelay;
        this.reminders = reminders;
    }

    @Override
    public void execute(DelegateExecution execution) {
        if (reminders.sendIfBorrowed(execution)) {
            return;
        }
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        notifyDelay.execute(initiative, ExecutionPhaseResolver.of(execution));
    }
}
