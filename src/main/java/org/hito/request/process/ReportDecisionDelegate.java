package org.hito.request.process;

import java.util.Map;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.council.rule.Outcome;
import org.hito.workflow.validation.RequestModel;
import org.springframework.stereotype.Component;

/**
 * Passes the result of a council vote back to the chamber-defined process that called for it, as the variables
 * {@code councilApproved} and {@code councilReturned}. That process's call activity therefore needs no output mapping.
 */
@Component
class ReportDecisionDelegate implements JavaDelegate {

    @Override
    public void execute(DelegateExecution execution) {
        Outcome decision = Outcome.valueOf((String) execution.getVariable("resolution"));
        boolean approved = decision == Outcome.APPROVED || decision == Outcome.APPROVED_WITH_CONDITIONS;
        execution
                .getProcessInstance()
                .getSuperExecution()
                .setVariables(
                        Map.of(RequestModel.APPROVED, approved, RequestModel.RETURNED, decision == Outcome.RETURNED));
    }
}
