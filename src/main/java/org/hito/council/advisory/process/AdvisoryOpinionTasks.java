package org.hito.council.advisory.process;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.advisory.Adviser;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.OpinionRequest;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.springframework.stereotype.Component;

/**
 * Supplies the initiative, the due date and the assignee of the tasks in which advisers answer a consultation. Each
 * task is due at the consultation's deadline, and only the consulted adviser may do it.
 */
@Component
class AdvisoryOpinionTasks implements TaskScopes {

    private final Consultations consultations;

    AdvisoryOpinionTasks(Consultations consultations) {
        this.consultations = consultations;
    }

    @Override
    public Set<String> processes() {
        return Set.of("advisory-opinion");
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        OpinionRequest request = consultations.get(UUID.fromString(businessKey));
        return new TaskScope(request.initiative(), request.project(), request.deadline(), Map.of());
    }

    @Override
    public Optional<UUID> inPerson(String process, String businessKey, UUID seat) {
        return consultations.get(UUID.fromString(businessKey)).advisers().stream()
                .filter(it -> it.seat().equals(seat))
                .map(Adviser::person)
                .findFirst();
    }
}
