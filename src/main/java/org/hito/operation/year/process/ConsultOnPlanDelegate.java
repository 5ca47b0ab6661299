package org.hito.operation.year.process;

import java.util.Optional;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.year.submission.YearSubmissions;
import org.springframework.stereotype.Component;

/**
 * Asks the advisory council for its opinion on an annual plan. Sets the process variables {@code advised} (whether
 * there was anyone to ask) and {@code opinionRequestId}, the business key of the consultation process that follows.
 */
@Component
class ConsultOnPlanDelegate implements JavaDelegate {

    private final YearSubmissions yearSubmissions;

    ConsultOnPlanDelegate(YearSubmissions yearSubmissions) {
        this.yearSubmissions = yearSubmissions;
    }

    @Override
    public void execute(DelegateExecution execution) {
        Optional<UUID> request = yearSubmissions.consultAdvisers(UUID.fromString(execution.getProcessBusinessKey()));
        execution.setVariable("advised", request.isPresent());
        request.ifPresent(it -> execution.setVariable("opinionRequestId", it.toString()));
    }
}
