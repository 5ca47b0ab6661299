package org.hito.operation.year.process;

import java.util.Optional;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.year.YearSubmissions;
import org.springframework.stereotype.Component;

/** Consults the advisory council on the plan. The request's id is the business key of the consultation that follows. */
@Component
class ConsultOnPlanDelegate implements JavaDelegate {

    private final YearSubmissions ask;

    ConsultOnPlanDelegate(YearSubmissions ask) {
        this.ask = ask;
    }

    @Override
    public void execute(DelegateExecution execution) {
        Optional<UUID> request = ask.consultAdvisers(UUID.fromString(execution.getProcessBusinessKey()));
        execution.setVariable("advised", request.isPresent());
        request.ifPresent(it -> execution.setVariable("opinionRequestId", it.toString()));
    }
}
