package org.hito.creation.step.process;

import java.util.Map;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Adds the identified organisations to the initiative's register of participants. */
@Component
class IdentifyActorsHandler implements FormHandler<IdentifyActorsForm> {

    private final ParticipantRegister register;

    IdentifyActorsHandler(ParticipantRegister register) {
        this.register = register;
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, IdentifyActorsForm form) {
        register.register(
                task.initiativeId(),
                form.actors().stream()
                        .map(row -> new OrganisationFacts(
                                row.name(),
                                row.kind(),
                                row.chainLink(),
                                row.size(),
                                row.anchor(),
                                row.municipality(),
                                null,
                                row.whyKey(),
                                OrganisationFacts.ticked(row.constituted())))
                        .toList());
        return Map.of();
    }
}
