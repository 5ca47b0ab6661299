package org.hito.project.gate.process;

import java.util.Objects;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.project.gate.RouteToGateDecider;
import org.hito.project.register.process.ProjectKey;
import org.springframework.stereotype.Component;

/**
 * Sends a project to the person or council that decides whether it continues, and sets the process variable
 * {@code decider}. The variables {@code itemId} and {@code opinionRequestId} are the business keys of the council vote
 * or the advisers' consultation that follows.
 */
@Component
class AskDeciderDelegate implements JavaDelegate {

    private final RouteToGateDecider routeToGateDecider;

    AskDeciderDelegate(RouteToGateDecider routeToGateDecider) {
        this.routeToGateDecider = routeToGateDecider;
    }

    @Override
    public void execute(DelegateExecution execution) {
        RouteToGateDecider.Routing routing = routeToGateDecider.execute(ProjectKey.of(execution));
        execution.setVariable("decider", routing.decider().name());
        execution.setVariable("itemId", Objects.toString(routing.item(), null));
        execution.setVariable("opinionRequestId", Objects.toString(routing.request(), null));
    }
}
