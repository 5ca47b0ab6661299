package org.hito.firms.question;

import org.hito.firms.need.RecordNeed;
import org.hito.firms.need.RecordNeedForm;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** What a firm needs. */
@Component
class AskNeeds implements FirmAsk {

    private final StartForms forms;
    private final RecordNeed record;

    AskNeeds(StartForms forms, RecordNeed record) {
        this.forms = forms;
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
    public void take(FirmQuestion question, TaskForms.Handed handed, ObjectNode sent) {
        RecordNeedForm form =
                forms.accept(handed, sent, null, RecordNeedForm.class).form();
        record.keep(question.initiative(), question.firm().id(), form);
    }
}
