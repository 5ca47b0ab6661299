package org.hito.creation.step.process;

import java.util.Map;
import org.hito.form.ListIds;
import org.hito.organisation.listing.ListedParticipants;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task that assesses the institutions around a cluster, and adds them to the initiative's participants. */
@Component
class AssessInstitutionsHandler implements FormHandler<AssessInstitutionsForm> {

    private final ParticipantRegister register;
    private final ListedParticipants participants;

    AssessInstitutionsHandler(ParticipantRegister register, ListedParticipants participants) {
        this.register = register;
        this.participants = participants;
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AssessInstitutionsForm form) {
        return submitted(task, form, ListIds.NONE);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AssessInstitutionsForm form, ListIds rowIds) {
        participants.apply(task, form, rowIds, rows -> register.register(task.initiativeId(), rows));
        return Map.of();
    }
}
