package org.hito.council.advisory.process;

import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.variable.Variables;
import org.hito.council.advisory.Consultations;
import org.springframework.stereotype.Component;

/**
 * Passes the seats of the consulted advisers to the multi-instance task that collects their opinions, without storing them
 * as a process variable.
 */
@Component
class CallAdvisersDelegate implements JavaDelegate {

    private final Consultations consultations;

    CallAdvisersDelegate(Consultations consultations) {
        this.consultations = consultations;
    }

    @Override
    public void execute(DelegateExecution execution) {
        List<String> seats = consultations.get(UUID.fromString(execution.getProcessBusinessKey())).missing().stream()
                .map(it -> it.seat().toString())
                .toList();
        execution.setVariable("seats", Variables.untypedValue(seats, true));
    }
}
