package org.hito.firms.question;

import org.hito.firms.need.RecordNeed;
import org.hito.firms.need.RecordNeedForm;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/** The question that asks a firm for its needs. */
@Component
class NeedsQuestion implements FirmQuestionType {

    private final RecordNeed record;

    NeedsQuestion(RecordNeed record) {
        this.record = record;
    }

    @Override
    public FirmQuestionKind kind() {
        return FirmQuestionKind.NEEDS;
    }

    @Override
    public String form() {
        return RecordNeed.FORM;
    }

    @Override
    public FormPrefill prefill(FirmQuestion question) {
        return RecordNeed.OF_ITSELF;
    }

    @Override
    public void saveReply(FirmQuestion question, FirmReply reply) {
        RecordNeedForm form = reply.as(RecordNeedForm.class);
        record.keep(question.initiative(), question.firm().id(), form);
    }
}
