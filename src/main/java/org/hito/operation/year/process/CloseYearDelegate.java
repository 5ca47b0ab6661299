package org.hito.operation.year.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.year.lifecycle.YearLifecycle;
import org.springframework.stereotype.Component;

/** Closes an initiative's operating year and begins the next one. */
@Component
class CloseYearDelegate implements JavaDelegate {

    private final YearLifecycle lifecycle;

    CloseYearDelegate(YearLifecycle lifecycle) {
        this.lifecycle = lifecycle;
    }

    @Override
    public void execute(DelegateExecution execution) {
        lifecycle.close(UUID.fromString(execution.getProcessBusinessKey()));
    }
}
