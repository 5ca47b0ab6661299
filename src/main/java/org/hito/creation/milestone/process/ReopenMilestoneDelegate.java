package org.hito.creation.milestone.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.milestone.ReopenMilestone;
import org.springframework.stereotype.Component;

/**
 * The process step that puts a milestone before the council again. The id of the resulting matter is the business key of the
 * approval process.
 */
@Component
class ReopenMilestoneDelegate implements JavaDelegate {

    private final ReopenMilestone reopenMilestone;

    ReopenMilestoneDelegate(ReopenMilestone reopenMilestone) {
        this.reopenMilestone = reopenMilestone;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID item = reopenMilestone.resubmit(UUID.fromString(execution.getProcessBusinessKey()));
        execution.setVariable("itemId", item.toString());
    }
}
