package org.hito.creation.milestone.process;

import java.util.Optional;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.milestone.RequestOpinions;
import org.hito.creation.phase.process.ExecutionPhaseResolver;
import org.springframework.stereotype.Component;

/**
 * The process step that asks the advisory council for opinions. The request's id is the business key of the consultation
 * process.
 */
@Component
class RequestOpinionsDelegate implements JavaDelegate {

    private final RequestOpinions requestOpinions;

    RequestOpinionsDelegate(RequestOpinions requestOpinions) {
        this.requestOpinions = requestOpinions;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        Optional<UUID> request = requestOpinions.execute(initiative, ExecutionPhaseResolver.of(execution));
        execution.setVariable("advised", request.isPresent());
        request.ifPresent(it -> execution.setVariable("opinionRequestId", it.toString()));
    }
}
