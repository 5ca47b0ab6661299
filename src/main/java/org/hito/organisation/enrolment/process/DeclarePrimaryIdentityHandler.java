package org.hito.organisation.enrolment.process;

import java.util.Map;
import java.util.UUID;
import org.hito.form.FormOption;
import org.hito.organisation.enrolment.DeclarePrimaryInitiative;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Records a firm's primary initiative. The form hides the names of initiatives that the user may not see. */
@Component
class DeclarePrimaryIdentityHandler implements FormHandler<DeclarePrimaryIdentityForm> {

    private final Enrolments enrolments;
    private final DeclarePrimaryInitiative declare;
    private final InitiativeLabels labels;
    private final JsonMapper json;

    DeclarePrimaryIdentityHandler(
            Enrolments enrolments, DeclarePrimaryInitiative declare, InitiativeLabels labels, JsonMapper json) {
        this.enrolments = enrolments;
        this.declare = declare;
        this.labels = labels;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Enrolment enrolment = enrolments.ofTask(UUID.fromString(task.businessKey()));
        return new FormPrefill(
                json.createObjectNode().put("firm", enrolment.firm()),
                Map.of(
                        "initiatives",
                        enrolments.choices(enrolment).stream()
                                .map(it -> new FormOption(it.toString(), labels.of(it)))
                                .toList()));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, DeclarePrimaryIdentityForm form) {
        declare.execute(
                UUID.fromString(task.businessKey()),
                UUID.fromString(form.primaryInitiative()),
                form.fit().strip());
        return Map.of();
    }
}
