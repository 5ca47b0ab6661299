package org.hito.creation.check.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.check.CheckPhase;
import org.hito.creation.check.CheckedGaps;
import org.hito.initiative.Phase;
import org.springframework.stereotype.Component;

/**
 * The BPMN service task that checks whether the councils and posts that an initiative designed have been created. It
 * stores the result in the process variable {@code checksMet}.
 */
@Component
class CheckFoundationsDelegate implements JavaDelegate {

    private final CheckPhase checkPhase;

    CheckFoundationsDelegate(CheckPhase checkPhase) {
        this.checkPhase = checkPhase;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        int round = (Integer) execution.getVariable("round");
        CheckedGaps gaps =
                checkPhase.execute(initiative, Phase.IMPLEMENTATION, round, execution.getProcessDefinitionId());
        execution.setVariable(CheckedGaps.VARIABLE, gaps.isEmpty());
    }
}
