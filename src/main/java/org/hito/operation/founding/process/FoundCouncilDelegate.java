package org.hito.operation.founding.process;

import static org.hito.operation.founding.process.NameAdvisersHandler.LATER;

import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.founding.FoundDesigned;
import org.hito.operation.founding.FoundDesigned.Named;
import org.springframework.stereotype.Component;

/** Creates the advisory council with the named advisers. */
@Component
class FoundCouncilDelegate implements JavaDelegate {

    private final Confirmed confirmed;
    private final FoundDesigned found;

    FoundCouncilDelegate(Confirmed confirmed, FoundDesigned found) {
        this.confirmed = confirmed;
        this.found = found;
    }

    @Override
    public void execute(DelegateExecution execution) {
        String founding = execution.getProcessBusinessKey();
        List<Named> named = confirmed.newest(founding, "name-advisers", NameAdvisersForm.class).seats().stream()
                .filter(it -> !it.firm().equals(LATER))
                .map(it -> new Named(
                        UUID.fromString(it.firm()),
                        it.holder().equals(LATER) ? null : UUID.fromString(it.holder()),
                        it.post()))
                .toList();
        found.council(UUID.fromString(founding), named);
    }
}
