package org.hito.project.assessment.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.project.assessment.CheckScope;
import org.hito.project.register.process.ProjectKey;
import org.springframework.stereotype.Component;

/** Runs the project's scope check and sets the process variable {@code flagged} for the gateway. */
@Component
class CheckScopeDelegate implements JavaDelegate {

    private final CheckScope checkScope;

    CheckScopeDelegate(CheckScope checkScope) {
        this.checkScope = checkScope;
    }

    @Override
    public void execute(DelegateExecution execution) {
        execution.setVariable(
                "flagged", checkScope.execute(ProjectKey.of(execution), execution.getProcessDefinitionId()));
    }
}
