package org.hito.operation.year.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.year.WorkYear;
import org.springframework.stereotype.Component;

/** Closes the year, which begins the next one. */
@Component
class CloseYearDelegate implements JavaDelegate {

    private final WorkYear work;

    CloseYearDelegate(WorkYear work) {
        this.work = work;
    }

    @Override
    public void execute(DelegateExecution execution) {
        work.close(UUID.fromString(execution.getProcessBusinessKey()));
    }
}
