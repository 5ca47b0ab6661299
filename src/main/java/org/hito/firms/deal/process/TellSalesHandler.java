package org.hito.firms.deal.process;

import java.util.Map;
import java.util.UUID;
import org.hito.firms.deal.SalesFollowUp;
import org.hito.firms.deal.TellSalesForm;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task in which the team calls a firm and records its sales. */
@Component
class TellSalesHandler implements FormHandler<TellSalesForm> {

    private final FirmQuestions questions;
    private final SalesFollowUp salesFollowUp;

    TellSalesHandler(FirmQuestions questions, SalesFollowUp salesFollowUp) {
        this.questions = questions;
        this.salesFollowUp = salesFollowUp;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, TellSalesForm form) {
        FirmQuestion question = questions.ofTask(UUID.fromString(task.businessKey()));
        if (form.reached() == Reached.YES) {
            salesFollowUp.context(question, form);
        }
        questions.close(question.id());
        return Map.of();
    }
}
