package org.hito.firms.question;

import org.hito.firms.need.RecordNeed;
import org.hito.firms.need.RecordNeedForm;
import org.hito.workflow.task.FormPrefill;
import org.springframework.stereotype.Component;

/** The question that asks a firm for its needs. */
@Component
class AskNeeds implements FirmAsk {

    private final RecordNeed record;

    AskNeeds(RecordNeed record) {
        this.record = record;
    }

    @Override
    public Asked about() {
        return Asked.NEEDS;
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
    public void take(FirmQuestion question, FirmReply reply) {
        RecordNeedForm form = reply.as(RecordNeedForm.class);
        record.keep(question.initiative(), question.firm().id(), form);
    }
}
