package org.hito.creation.milestone.process;

import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.creation.phase.Remarks;
import org.hito.creation.phase.process.ExecutionPhaseResolver;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Gives the BPMN process the forms of the steps that the director chose to redo after the council sent a milestone back. */
@Component("reworkSteps")
public class ReworkSteps implements ModelBean {

    private final Remarks remarks;

    ReworkSteps(Remarks remarks) {
        this.remarks = remarks;
    }

    public List<String> of(DelegateExecution execution) {
        return remarks.reopened(
                UUID.fromString(execution.getProcessBusinessKey()), ExecutionPhaseResolver.of(execution), (Integer)
                        execution.getVariable("round"));
    }
}
