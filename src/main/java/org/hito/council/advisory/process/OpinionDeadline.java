package org.hito.council.advisory.process;

import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.council.advisory.Consultations;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Supplies the BPMN timer with the deadline by which an advisory council's members must give their opinions. */
@Component("opinionDeadline")
public class OpinionDeadline implements ModelBean {

    private final Consultations consultations;

    OpinionDeadline(Consultations consultations) {
        this.consultations = consultations;
    }

    public Date of(DelegateExecution execution) {
        return Date.from(consultations
                .get(UUID.fromString(execution.getProcessBusinessKey()))
                .deadline());
    }
}
