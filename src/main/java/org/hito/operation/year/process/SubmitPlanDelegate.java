package org.hito.operation.year.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.year.AskAboutYear;
import org.hito.operation.year.WorkYear;
import org.hito.workflow.region.ProgressReports;
import org.springframework.stereotype.Component;

/** Takes the reporting periods from the model and submits the plan. The item is the business key of the approval that follows. */
@Component
class SubmitPlanDelegate implements JavaDelegate {

    private final AskAboutYear ask;
    private final WorkYear work;

    SubmitPlanDelegate(AskAboutYear ask, WorkYear work) {
        this.ask = ask;
        this.work = work;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID year = UUID.fromString(execution.getProcessBusinessKey());
        work.setPeriods(year, ProgressReports.perYear(execution.getBpmnModelInstance()));
        UUID item = ask.planItem(year);
        execution.setVariable("itemId", item.toString());
    }
}
