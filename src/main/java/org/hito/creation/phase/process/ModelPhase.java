package org.hito.creation.phase.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;

/** Determines the phase from the process definition of an execution. */
public final class ModelPhase {

    private ModelPhase() {}

    public static Phase of(DelegateExecution execution) {
        return PhaseModels.of(
                ((ExecutionEntity) execution).getProcessDefinition().getKey());
    }
}
