package org.hito.council.session.process;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.session.Session;
import org.hito.council.session.SessionOfTask;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.springframework.stereotype.Component;

/** Assigns a session's tasks to the body's chair and to its secretary, who owns them. They are due when the session begins. */
@Component
class SessionTasks implements TaskScopes {

    private final SessionOfTask sessions;

    SessionTasks(SessionOfTask sessions) {
        this.sessions = sessions;
    }

    @Override
    public Set<String> processes() {
        return Set.of("council-session");
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        Session session = sessions.get(UUID.fromString(businessKey));
        return new TaskScope(
                null, null, session.planned(), Map.of("chair", session.body(), "owner", session.secretary()));
    }

    @Override
    public List<String> audienceOverride(String process, String businessKey, String element) {
        return SessionOfTask.OFFICER_TASKS.contains(element)
                ? sessions.get(UUID.fromString(businessKey)).taskAudience()
                : List.of();
    }
}
