package org.hito.project.gate.process;

import java.util.Objects;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.project.gate.RouteToGateDecider;
import org.hito.project.register.process.ProjectKey;
import org.springframework.stereotype.Component;

/**
 * Routes the project to its decider. The variables {@code item} and {@code request} are the business keys of the processes
 * called next.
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
