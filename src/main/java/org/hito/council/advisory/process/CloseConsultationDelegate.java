package org.hito.council.advisory.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.council.advisory.CloseConsultation;
import org.springframework.stereotype.Component;

/** The process step that closes a consultation of an advisory council, if it is still open. */
@Component
class CloseConsultationDelegate implements JavaDelegate {

    private final CloseConsultation close;

    CloseConsultationDelegate(CloseConsultation close) {
        this.close = close;
    }

    @Override
    public void execute(DelegateExecution execution) {
        close.byProcess(UUID.fromString(execution.getProcessBusinessKey()));
    }
}
