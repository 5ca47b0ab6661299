package org.hito.firms.reminder.process;

import java.util.Map;
import java.util.UUID;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.firms.reminder.RemindPayment;
import org.hito.firms.reminder.TellPaymentForm;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task in which the team calls a firm and records when it will pay. */
@Component
class TellPaymentHandler implements FormHandler<TellPaymentForm> {

    private final FirmQuestions questions;
    private final RemindPayment remind;

    TellPaymentHandler(FirmQuestions questions, RemindPayment remind) {
        this.questions = questions;
        this.remind = remind;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, TellPaymentForm form) {
        FirmQuestion question = questions.ofTask(UUID.fromString(task.businessKey()));
        if (form.reached() == Reached.YES) {
            remind.context(question, form);
        }
        questions.close(question.id());
        return Map.of();
    }
}
