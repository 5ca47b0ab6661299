package org.hito.creation.step.process;

import java.util.Map;
import org.hito.organisation.register.ActorFacts;
import org.hito.organisation.register.ActorRegister;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.TaskFacts;
import org.springframework.stereotype.Component;

/** Adds the assessed institutions to the register of participants. */
@Component
class AssessInstitutionsHandler implements FormHandler<AssessInstitutionsForm> {

    private final ActorRegister register;

    AssessInstitutionsHandler(ActorRegister register) {
        this.register = register;
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AssessInstitutionsForm form) {
        register.tell(
                task.initiativeId(),
                form.institutions().stream()
                        .map(row -> ActorFacts.named(row.name(), row.kind()))
                        .toList());
        return Map.of();
    }
}
