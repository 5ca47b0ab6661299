package org.hito.creation.step.process;

import java.util.Map;
import java.util.stream.Stream;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/**
 * Handles the task that lists the firms and other organisations that join an initiative. Adds them to its participants,
 * and records the firms' needs.
 */
@Component
class LinkBeneficiariesHandler implements FormHandler<LinkBeneficiariesForm> {

    private final ParticipantRegister register;
    private final FormNeedsPublisher needs;

    LinkBeneficiariesHandler(ParticipantRegister register, FormNeedsPublisher needs) {
        this.register = register;
        this.needs = needs;
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, LinkBeneficiariesForm form) {
        Stream<OrganisationFacts> firms = form.beneficiaries().stream()
                .map(row -> new OrganisationFacts(
                        row.name(),
                        ActorKind.FIRM,
                        row.chainLink(),
                        row.size(),
                        null,
                        row.municipality(),
                        null,
                        null,
                        OrganisationFacts.ticked(row.constituted())));
        Stream<OrganisationFacts> others = form.actors() == null
                ? Stream.empty()
                : form.actors().stream()
                        .map(row -> new OrganisationFacts(
                                row.name(), row.kind(), null, null, null, row.municipality(), null, null, null));
        register.register(task.initiativeId(), Stream.concat(firms, others).toList());
        needs.of(task.initiativeId(), form);
        return Map.of();
    }
}
