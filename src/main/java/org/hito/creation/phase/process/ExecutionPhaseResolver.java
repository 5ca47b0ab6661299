package org.hito.creation.phase.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;

/** Determines which phase of an initiative a Camunda execution belongs to, from its process definition. */
public final class ExecutionPhaseResolver {

    private ExecutionPhaseResolver() {}

    public static Phase of(DelegateExecution execution) {
        return PhaseModels.of(
                ((ExecutionEntity) execution).getProcessDefinition().getKey());
    }
}
