package org.hito.publication.version.process;

import java.util.Map;
import java.util.UUID;
import org.hito.publication.version.DecideOnPublicPage;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the approver's decision to publish or return a public page. */
@Component
class ApprovePublicationHandler implements FormHandler<ApprovePublicationForm> {

    private final DecideOnPublicPage decide;

    ApprovePublicationHandler(DecideOnPublicPage decide) {
        this.decide = decide;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ApprovePublicationForm form) {
        UUID version = UUID.fromString(task.businessKey());
        if (form.decision() == ApprovePublicationForm.Decision.PUBLISH) {
            decide.publish(version);
        } else {
            decide.sendBack(version, String.valueOf(form.grounds()).strip());
        }
        return Map.of("outcome", form.decision().name());
    }
}
