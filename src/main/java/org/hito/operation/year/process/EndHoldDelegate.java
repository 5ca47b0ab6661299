package org.hito.operation.year.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.initiative.event.InitiativeHoldExpired;
import org.hito.operation.year.OperatingYearRepository;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Publishes the event that an initiative's suspension (hold) has reached its end date. */
@Component
class EndHoldDelegate implements JavaDelegate {

    private final OperatingYearRepository operatingYearRepository;
    private final ApplicationEventPublisher events;

    EndHoldDelegate(OperatingYearRepository operatingYearRepository, ApplicationEventPublisher events) {
        this.operatingYearRepository = operatingYearRepository;
        this.events = events;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID year = UUID.fromString(execution.getProcessBusinessKey());
        events.publishEvent(
                new InitiativeHoldExpired(operatingYearRepository.get(year).initiative()));
    }
}
