package org.hito.project.gate.process;

import java.util.Arrays;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.project.gate.EnterStage;
import org.hito.project.register.Gate;
import org.hito.project.register.process.ProjectKey;
import org.springframework.stereotype.Component;

/**
 * Moves a project into the stage that ends at the review named by the process variable {@code gate}. It sets the
 * variable {@code work} to the kind of work that is due in that stage.
 */
@Component
class EnterStageDelegate implements JavaDelegate {

    private final EnterStage enterStage;

    EnterStageDelegate(EnterStage enterStage) {
        this.enterStage = enterStage;
    }

    @Override
    public void execute(DelegateExecution execution) {
        Object named = execution.getVariable("gate");
        Gate gate = Arrays.stream(Gate.values())
                .filter(it -> it.name().equals(named))
                .findFirst()
                .orElse(null);
        execution.setVariable(
                "work", enterStage.execute(ProjectKey.of(execution), gate).name());
    }
}
