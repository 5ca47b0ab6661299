package org.hito.creation.milestone.process;

import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.creation.phase.Remarks;
import org.hito.creation.phase.process.ModelPhase;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Supplies the process with the forms of the steps that the director reopened for the next submission. */
@Component("reworkSteps")
public class ReworkSteps implements ModelBean {

    private final Remarks remarks;

    ReworkSteps(Remarks remarks) {
        this.remarks = remarks;
    }

    public List<String> of(DelegateExecution execution) {
        return remarks.reopened(UUID.fromString(execution.getProcessBusinessKey()), ModelPhase.of(execution), (Integer)
                execution.getVariable("round"));
    }
}
