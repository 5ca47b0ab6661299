package org.hito.creation.phase.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.phase.ResumeInitiative;
import org.springframework.stereotype.Component;

/** Resumes the initiative's work after a hold. */
@Component
class ResumeWorkDelegate implements JavaDelegate {

    private final ResumeInitiative resumeInitiative;

    ResumeWorkDelegate(ResumeInitiative resumeInitiative) {
        this.resumeInitiative = resumeInitiative;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        resumeInitiative.resumeWork(initiative);
    }
}
