package org.hito.council.session.process;

import java.util.Map;
import java.util.UUID;
import org.hito.command.Irreversible;
import org.hito.council.session.proceedings.AddRemark;
import org.hito.council.session.proceedings.CloseSession;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task that closes a session after its last agenda item. */
@Component
@Irreversible("confirm.close-session")
class CloseSessionHandler implements FormHandler<CloseSessionForm> {

    private final AddRemark remarks;
    private final CloseSession close;

    CloseSessionHandler(AddRemark remarks, CloseSession close) {
        this.remarks = remarks;
        this.close = close;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, CloseSessionForm form) {
        UUID session = UUID.fromString(task.businessKey());
        if (form.remark() != null && !form.remark().isBlank()) {
            remarks.byTask(session, form.remark().strip());
        }
        close.byTask(session);
        return Map.of();
    }
}
