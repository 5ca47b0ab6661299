package org.hito.operation.founding.process;

import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.operation.founding.FoundingDueDates;
import org.hito.operation.founding.Foundings;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Gives the BPMN process the date on which the task to renew a director's term of office opens. */
@Component("termEnding")
public class TermEnding implements ModelBean {

    private final Foundings foundings;
    private final FoundingDueDates foundingDueDates;

    TermEnding(Foundings foundings, FoundingDueDates foundingDueDates) {
        this.foundings = foundings;
        this.foundingDueDates = foundingDueDates;
    }

    public Date of(DelegateExecution execution) {
        return Date.from(
                foundingDueDates.renewalStart(foundings.get(UUID.fromString(execution.getProcessBusinessKey()))));
    }
}
