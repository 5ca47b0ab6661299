package org.hito.council.agenda;

import java.util.List;
import java.util.Optional;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.stereotype.Component;

/** Sends a user who opens a task of a council session to the session's page, where such tasks are done. */
@Component
class SessionAside implements TaskAside {

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        return List.of();
    }

    @Override
    public Optional<String> alternativePage(TaskFacts task) {
        return task.process().equals("council-session")
                ? Optional.of("/sessions/" + task.businessKey())
                : Optional.empty();
    }
}
