package org.hito.firms.event.process;

import java.util.Map;
import java.util.UUID;
import org.hito.firms.event.AnswerInvitationForm;
import org.hito.firms.event.Invitations;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/** Handles the task in which the team calls a firm and records its reply to an invitation. */
@Component
class AnswerInvitationHandler implements FormHandler<AnswerInvitationForm> {

    private final FirmQuestions questions;
    private final Invitations invitations;

    AnswerInvitationHandler(FirmQuestions questions, Invitations invitations) {
        this.questions = questions;
        this.invitations = invitations;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return invitations.prefillForCall(questions.ofTask(UUID.fromString(task.businessKey())));
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AnswerInvitationForm form) {
        FirmQuestion question = questions.ofTask(UUID.fromString(task.businessKey()));
        if (form.reached() == Reached.YES) {
            invitations.recordReply(question, form);
        }
        questions.close(question.id());
        return Map.of();
    }
}
