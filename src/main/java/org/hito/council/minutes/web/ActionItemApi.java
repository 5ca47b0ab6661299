package org.hito.council.minutes.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.agenda.EarlierActionItems;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists the action items to review at a session. They are completed through the task API. */
@RestController
class ActionItemApi {

    private final SessionAccess sessions;
    private final EarlierActionItems earlierActionItems;

    ActionItemApi(SessionAccess sessions, EarlierActionItems earlierActionItems) {
        this.sessions = sessions;
        this.earlierActionItems = earlierActionItems;
    }

    record AgreedTasks(List<EarlierActionItems.AgreedLine> items) {}

    @GetMapping("/api/sessions/{id}/agreed-tasks")
    @Operation(
            operationId = "agreed_agreed",
            summary = "List the agreed tasks to review at a session",
            description = "Includes the body's open tasks and those settled since its last session.")
    AgreedTasks agreed(@PathVariable String id) {
        return new AgreedTasks(earlierActionItems.of(sessions.visible(Ids.of(id))));
    }
}
