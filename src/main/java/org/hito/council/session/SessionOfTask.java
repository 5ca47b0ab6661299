package org.hito.council.session;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Loads the council session that a BPMN user task belongs to, without an access check. */
@Component
public class SessionOfTask {

    /** The tasks of the session's chair and secretary. */
    public static final Set<String> OFFICER_TASKS = Set.of("UserTask_OpenSessionItem", "UserTask_CloseSession");

    private final SessionTable table;

    SessionOfTask(SessionTable table) {
        this.table = table;
    }

    public Session get(UUID id) {
        return table.get(id);
    }

    public List<Session> all(Collection<UUID> ids) {
        return table.all(List.copyOf(ids));
    }
}
