package org.hito.creation.step.process;

import java.util.Map;
import org.hito.finance.contribution.FormContributions;
import org.hito.form.FormSchema;
import org.hito.form.ListIds;
import org.hito.organisation.listing.ListedParticipants;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Adds the identified organisations to the initiative's register of participants. */
@Component
class IdentifyActorsHandler implements FormHandler<IdentifyActorsForm> {

    private final ParticipantRegister register;
    private final ListedParticipants participants;
    private final RecordCommitmentsHandler commitments;
    private final StoredAnswers stored;
    private final AdmissionFields admissionFields;

    IdentifyActorsHandler(
            ParticipantRegister register,
            ListedParticipants participants,
            RecordCommitmentsHandler commitments,
            StoredAnswers stored,
            AdmissionFields admissionFields) {
        this.register = register;
        this.participants = participants;
        this.commitments = commitments;
        this.stored = stored;
        this.admissionFields = admissionFields;
    }

    @Override
    public FormSchema offered(TaskFacts task, FormSchema form) {
        return admissionFields.marked(form, "actors");
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, IdentifyActorsForm form) {
        return submitted(task, form, ListIds.NONE);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, IdentifyActorsForm form, ListIds rowIds) {
        participants.apply(task, form, rowIds, rows -> {
            register.register(task.initiativeId(), rows);
            // A pledge's source follows from its actor's kind, and a need belongs to the actor that has its name.
            stored.of(task, commitments)
                    .ifPresent(it -> commitments.record(task.initiativeId(), it, FormContributions.Effect.CORRECTION));
        });
        return Map.of();
    }
}
