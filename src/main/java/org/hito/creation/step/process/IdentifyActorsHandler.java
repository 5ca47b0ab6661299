package org.hito.creation.step.process;

import java.util.Map;
import org.hito.organisation.register.ActorFacts;
import org.hito.organisation.register.ActorRegister;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.TaskFacts;
import org.springframework.stereotype.Component;

/** Adds the identified organisations to the initiative's register of participants. */
@Component
class IdentifyActorsHandler implements FormHandler<IdentifyActorsForm> {

    private final ActorRegister register;

    IdentifyActorsHandler(ActorRegister register) {
        this.register = register;
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, IdentifyActorsForm form) {
        register.tell(
                task.initiativeId(),
                form.actors().stream()
                        .map(row -> new ActorFacts(
                                row.name(),
                                row.kind(),
                                row.chainLink(),
                                row.size(),
                                row.anchor(),
                                row.municipality(),
                                null,
                                row.whyKey(),
                                ActorFacts.ticked(row.constituted())))
                        .toList());
        return Map.of();
    }
}
