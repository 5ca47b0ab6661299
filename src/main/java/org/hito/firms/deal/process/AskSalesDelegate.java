package org.hito.firms.deal.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.firms.deal.SalesFollowUp;
import org.springframework.stereotype.Component;

/**
 * Asks the firms of a past firm event what they have sold as a result, and sets the process variable that decides
 * whether they are asked again later.
 */
@Component
class AskSalesDelegate implements JavaDelegate {

    private final SalesFollowUp salesFollowUp;

    AskSalesDelegate(SalesFollowUp salesFollowUp) {
        this.salesFollowUp = salesFollowUp;
    }

    @Override
    public void execute(DelegateExecution execution) {
        execution.setVariable("asksAgain", salesFollowUp.askAll(UUID.fromString(execution.getProcessBusinessKey())));
    }
}
