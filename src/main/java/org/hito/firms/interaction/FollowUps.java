package org.hito.firms.interaction;

import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.firms.FirmAuditEvents;
import org.hito.register.StoredRow;
import org.hito.workflow.teamwork.TodoWriter;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the follow-up to-do of a visit or call with its firm. */
@Component
class FollowUps {

    private final History history;
    private final TodoWriter todos;

    FollowUps(History history, TodoWriter todos) {
        this.history = history;
        this.todos = todos;
    }

    /** Only the audit log links the two: the entry of a follow-up comes directly after that of its visit or call. */
    void moveWith(StoredRow interaction, ObjectNode corrected) {
        JsonNode firm = corrected.path("organisation");
        if (firm.isString() && !firm.equals(interaction.columns().path("organisation"))) {
            AuditStream stream = AuditStream.initiative(interaction.initiative());
            history
                    .of(
                            ChangeLog.of(stream, FirmAuditEvents.INTERACTION_RECORDED)
                                    .about(interaction.id()),
                            1)
                    .stream()
                    .flatMap(it -> history.entry(stream, it.seq() + 1).stream())
                    .forEach(next -> todos.moveFollowUp(next, UUID.fromString(firm.asString())));
        }
    }
}
