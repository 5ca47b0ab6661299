package org.hito.operation.founding.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.founding.FoundDesigned;
import org.springframework.stereotype.Component;

/** Records the director's appointment. */
@Component
class RecordAppointmentDelegate implements JavaDelegate {

    private final Confirmed confirmed;
    private final FoundDesigned found;

    RecordAppointmentDelegate(Confirmed confirmed, FoundDesigned found) {
        this.confirmed = confirmed;
        this.found = found;
    }

    @Override
    public void execute(DelegateExecution execution) {
        String founding = execution.getProcessBusinessKey();
        AppointDirectorForm term = confirmed.newest(founding, "appoint-director", AppointDirectorForm.class);
        found.direction(UUID.fromString(founding), term.profile(), term.since(), term.until());
    }
}
