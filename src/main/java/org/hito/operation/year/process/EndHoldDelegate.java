package org.hito.operation.year.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.initiative.InitiativeHoldExpired;
import org.hito.operation.year.Years;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Publishes that the initiative's hold has reached its end date. */
@Component
class EndHoldDelegate implements JavaDelegate {

    private final Years years;
    private final ApplicationEventPublisher events;

    EndHoldDelegate(Years years, ApplicationEventPublisher events) {
        this.years = years;
        this.events = events;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID year = UUID.fromString(execution.getProcessBusinessKey());
        events.publishEvent(new InitiativeHoldExpired(years.get(year).initiative()));
    }
}
