package org.hito.creation.step.process;

import java.util.Map;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task that assesses the institutions around a cluster, and adds them to the initiative's participants. */
@Component
class AssessInstitutionsHandler implements FormHandler<AssessInstitutionsForm> {

    private final ParticipantRegister register;

    AssessInstitutionsHandler(ParticipantRegister register) {
        this.register = register;
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AssessInstitutionsForm form) {
        register.register(
                task.initiativeId(),
                form.institutions().stream()
                        .map(row -> OrganisationFacts.named(row.name(), row.kind()))
                        .toList());
        return Map.of();
    }
}
