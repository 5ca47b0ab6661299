package org.hito.operation.founding.process;

import static org.hito.operation.founding.process.NameAdvisersHandler.LATER;

import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.founding.FoundDesignedStructures;
import org.hito.operation.founding.FoundDesignedStructures.NamedAdviser;
import org.springframework.stereotype.Component;

/**
 * The service task that creates an initiative's advisory council, with the advisers named in the preceding task's form.
 */
@Component
class FoundCouncilDelegate implements JavaDelegate {

    private final SubmittedFoundingForms submittedFoundingForms;
    private final FoundDesignedStructures found;

    FoundCouncilDelegate(SubmittedFoundingForms submittedFoundingForms, FoundDesignedStructures found) {
        this.submittedFoundingForms = submittedFoundingForms;
        this.found = found;
    }

    @Override
    public void execute(DelegateExecution execution) {
        String founding = execution.getProcessBusinessKey();
        List<NamedAdviser> named =
                submittedFoundingForms.newest(founding, "name-advisers", NameAdvisersForm.class).seats().stream()
                        .filter(it -> !it.firm().equals(LATER))
                        .map(it -> new NamedAdviser(
                                UUID.fromString(it.firm()),
                                it.holder().equals(LATER) ? null : UUID.fromString(it.holder()),
                                it.post()))
                        .toList();
        found.foundCouncil(UUID.fromString(founding), named);
    }
}
