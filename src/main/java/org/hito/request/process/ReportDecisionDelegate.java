package org.hito.request.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.council.rule.Outcome;
import org.hito.workflow.region.RequestModel;
import org.springframework.stereotype.Component;

/** Gives the calling request the variable {@code councilApproved}, so that its call activity needs no mapping. */
@Component
class ReportDecisionDelegate implements JavaDelegate {

    @Override
    public void execute(DelegateExecution execution) {
        Outcome decision = Outcome.valueOf((String) execution.getVariable("resolution"));
        boolean approved = decision == Outcome.APPROVED || decision == Outcome.APPROVED_WITH_CONDITIONS;
        execution.getProcessInstance().getSuperExecution().setVariable(RequestModel.APPROVED, approved);
    }
}
