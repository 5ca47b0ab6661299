package org.hito.operation.year.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.year.lifecycle.YearLifecycle;
import org.hito.operation.year.submission.YearSubmissions;
import org.hito.workflow.validation.ProgressReportCounter;
import org.springframework.stereotype.Component;

/**
 * Reads the number of reporting periods from the process model and submits the annual plan to the council. The id of the
 * council's matter is the business key of the approval process that follows.
 */
@Component
class SubmitPlanDelegate implements JavaDelegate {

    private final YearSubmissions yearSubmissions;
    private final YearLifecycle lifecycle;

    SubmitPlanDelegate(YearSubmissions yearSubmissions, YearLifecycle lifecycle) {
        this.yearSubmissions = yearSubmissions;
        this.lifecycle = lifecycle;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID year = UUID.fromString(execution.getProcessBusinessKey());
        lifecycle.setPeriods(year, ProgressReportCounter.perYear(execution.getBpmnModelInstance()));
        UUID item = yearSubmissions.submitPlan(year);
        execution.setVariable("itemId", item.toString());
    }
}
