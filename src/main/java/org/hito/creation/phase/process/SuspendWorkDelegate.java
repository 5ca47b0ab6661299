package org.hito.creation.phase.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.phase.SuspendWork;
import org.springframework.stereotype.Component;

/** Suspends the subprocesses of an initiative's lifecycle during a hold. */
@Component
class SuspendWorkDelegate implements JavaDelegate {

    private final SuspendWork suspendWork;

    SuspendWorkDelegate(SuspendWork suspendWork) {
        this.suspendWork = suspendWork;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        suspendWork.execute(initiative);
    }
}
