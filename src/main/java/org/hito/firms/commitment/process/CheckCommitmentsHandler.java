package org.hito.firms.commitment.process;

import java.util.Map;
import java.util.UUID;
import org.hito.firms.commitment.CheckCommitments;
import org.hito.firms.commitment.CheckCommitmentsForm;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/**
 * Handles the task in which the director records whether organisations kept their expired commitments: prefills its
 * form and stores each result.
 */
@Component
class CheckCommitmentsHandler implements FormHandler<CheckCommitmentsForm> {

    private final CheckCommitments check;

    CheckCommitmentsHandler(CheckCommitments check) {
        this.check = check;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return check.prefillTask(UUID.fromString(task.businessKey()));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, CheckCommitmentsForm form) {
        check.recordResults(UUID.fromString(task.businessKey()), form);
        return Map.of();
    }
}
