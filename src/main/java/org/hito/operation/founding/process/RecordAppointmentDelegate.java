package org.hito.operation.founding.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.founding.FoundDesignedStructures;
import org.springframework.stereotype.Component;

/**
 * The service task that records the appointment of an initiative's director, as submitted in the preceding task's form.
 */
@Component
class RecordAppointmentDelegate implements JavaDelegate {

    private final SubmittedFoundingForms submittedFoundingForms;
    private final FoundDesignedStructures found;

    RecordAppointmentDelegate(SubmittedFoundingForms submittedFoundingForms, FoundDesignedStructures found) {
        this.submittedFoundingForms = submittedFoundingForms;
        this.found = found;
    }

    @Override
    public void execute(DelegateExecution execution) {
        String founding = execution.getProcessBusinessKey();
        AppointDirectorForm term =
                submittedFoundingForms.newest(founding, "appoint-director", AppointDirectorForm.class);
        found.appointDirector(UUID.fromString(founding), term.profile(), term.since(), term.until());
    }
}
