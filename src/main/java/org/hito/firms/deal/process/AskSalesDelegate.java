package org.hito.firms.deal.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.firms.deal.Sales;
import org.springframework.stereotype.Component;

/** Asks each firm what it sold since, and says whether to wait for another time. */
@Component
class AskSalesDelegate implements JavaDelegate {

    private final Sales sales;

    AskSalesDelegate(Sales sales) {
        this.sales = sales;
    }

    @Override
    public void execute(DelegateExecution execution) {
        execution.setVariable("asksAgain", sales.askAll(UUID.fromString(execution.getProcessBusinessKey())));
    }
}
