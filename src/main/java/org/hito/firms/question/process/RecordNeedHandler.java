package org.hito.firms.question.process;

import java.util.Map;
import java.util.UUID;
import org.hito.firms.need.RecordNeed;
import org.hito.firms.need.RecordNeedForm;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/** Handles the task in which the team calls a firm and records its need. */
@Component
class RecordNeedHandler implements FormHandler<RecordNeedForm> {

    private static final FormPrefill CALL =
            new FormPrefill(null, Map.of(), Map.of("firm", "=true", "source", "=true", "saidOn", "=true"));

    private final FirmQuestions questions;
    private final RecordNeed record;

    RecordNeedHandler(FirmQuestions questions, RecordNeed record) {
        this.questions = questions;
        this.record = record;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return CALL;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, RecordNeedForm form) {
        FirmQuestion question = questions.ofTask(UUID.fromString(task.businessKey()));
        if (form.reached() == RecordNeedForm.Reached.YES) {
            record.keep(question.initiative(), question.firm().id(), form);
        }
        questions.close(question.id());
        return Map.of();
    }
}
