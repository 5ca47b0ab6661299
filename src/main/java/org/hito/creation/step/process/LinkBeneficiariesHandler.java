package org.hito.creation.step.process;

import java.util.Map;
import org.hito.form.FormSchema;
import org.hito.form.ListIds;
import org.hito.organisation.listing.ListedParticipants;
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
    private final ListedParticipants participants;
    private final AdmissionFields admissionFields;

    LinkBeneficiariesHandler(
            ParticipantRegister register,
            FormNeedsPublisher needs,
            ListedParticipants participants,
            AdmissionFields admissionFields) {
        this.register = register;
        this.needs = needs;
        this.participants = participants;
        this.admissionFields = admissionFields;
    }

    @Override
    public FormSchema offered(TaskFacts task, FormSchema form) {
        return admissionFields.marked(form, "beneficiaries");
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, LinkBeneficiariesForm form) {
        return submitted(task, form, ListIds.NONE);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, LinkBeneficiariesForm form, ListIds rowIds) {
        participants.apply(task, form, rowIds, rows -> {
            register.register(task.initiativeId(), rows);
            needs.of(task.initiativeId(), form);
        });
        return Map.of();
    }
}
