package org.hito.firms.event.process;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.PlanMeetings;
import org.hito.firms.event.PlanMeetingsForm;
import org.hito.form.FieldError;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/** Prefills the task's form with the proposed meetings, and stores the team's plan. */
@Component
class PlanMeetingsHandler implements FormHandler<PlanMeetingsForm> {

    private final FirmEvents firmEvents;
    private final PlanMeetings plan;

    PlanMeetingsHandler(FirmEvents firmEvents, PlanMeetings plan) {
        this.firmEvents = firmEvents;
        this.plan = plan;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return plan.prefill(firmEvents.known(UUID.fromString(task.businessKey())));
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        return plan.between(answers);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, PlanMeetingsForm form) {
        plan.keep(UUID.fromString(task.businessKey()), form);
        return Map.of();
    }
}
