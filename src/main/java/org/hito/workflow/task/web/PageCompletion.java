package org.hito.workflow.task.web;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.command.UnconfirmedWarnings;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.task.form.CompleteTask;
import org.hito.workflow.task.form.TaskDrafts;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.node.ObjectNode;

/** Completes a task from its page, unless its draft has changed meanwhile or a warning awaits a confirmation. */
@Component
class PageCompletion {

    enum Outcome {
        COMPLETED,
        UNCONFIRMED,
        DRAFT_CHANGED
    }

    private final TaskDrafts drafts;
    private final CompleteTask complete;
    private final TransactionTemplate transaction;

    PageCompletion(TaskDrafts drafts, CompleteTask complete, TransactionTemplate transaction) {
        this.drafts = drafts;
        this.complete = complete;
        this.transaction = transaction;
    }

    /** @param confirmation the request's parameters if its button confirms the warnings, or else none */
    Outcome attempt(
            String task, PreparedForm form, Merged saved, ObjectNode data, Map<String, List<String>> confirmation) {
        return Objects.requireNonNull(transaction.execute(status -> {
            Outcome outcome = Outcome.DRAFT_CHANGED;
            if (drafts.lockIfUnchanged(task, form, saved)) {
                complete.execute(task, data);
                outcome = UnconfirmedWarnings.areConfirmed(confirmation) ? Outcome.COMPLETED : Outcome.UNCONFIRMED;
            }
            if (outcome != Outcome.COMPLETED) {
                status.setRollbackOnly();
            }
            return outcome;
        }));
    }
}
