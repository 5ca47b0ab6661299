package org.hito.organisation.enrolment.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.organisation.enrolment.CheckEligibility;
import org.springframework.stereotype.Component;

/** Evaluates the firm's eligibility and passes the result to the gateways. */
@Component
class CheckEligibilityDelegate implements JavaDelegate {

    private final CheckEligibility check;

    CheckEligibilityDelegate(CheckEligibility check) {
        this.check = check;
    }

    @Override
    public void execute(DelegateExecution execution) {
        CheckEligibility.Verdict verdict =
                check.execute(UUID.fromString(execution.getProcessBusinessKey()), execution.getProcessDefinitionId());
        execution.setVariable("eligible", verdict.eligible());
        execution.setVariable("identityNeeded", verdict.identityNeeded());
    }
}
