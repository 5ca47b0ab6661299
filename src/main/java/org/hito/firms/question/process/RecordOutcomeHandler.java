package org.hito.firms.question.process;

import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.need.Needs;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.firms.question.RecordOutcome;
import org.hito.firms.question.RecordOutcomeForm;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task in which the team calls a firm and records the outcome of an answered need. */
@Component
class RecordOutcomeHandler implements FormHandler<RecordOutcomeForm> {

    private final FirmQuestions questions;
    private final Needs needs;
    private final RecordOutcome record;

    RecordOutcomeHandler(FirmQuestions questions, Needs needs, RecordOutcome record) {
        this.questions = questions;
        this.needs = needs;
        this.record = record;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, RecordOutcomeForm form) {
        FirmQuestion question = questions.ofTask(UUID.fromString(task.businessKey()));
        if (form.reached() == Reached.YES) {
            record.told(needs.answeredBy(Objects.requireNonNull(question.answer())), form);
        }
        questions.close(question.id());
        return Map.of();
    }
}
