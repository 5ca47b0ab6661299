package org.hito.organisation.enrolment.process;

import java.util.Map;
import java.util.UUID;
import org.hito.command.Irreversible;
import org.hito.organisation.enrolment.DecideEnrolment;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Handles the task in which the director admits a proposed firm to an initiative or declines it. */
@Component
@Irreversible(value = "confirm.decline-enrolment", field = "decision", option = "DECLINE")
class DecideEnrolmentHandler implements FormHandler<DecideEnrolmentForm> {

    private final Enrolments enrolments;
    private final DecideEnrolment decide;
    private final InitiativeLabels labels;
    private final MessageSource texts;
    private final JsonMapper json;

    DecideEnrolmentHandler(
            Enrolments enrolments,
            DecideEnrolment decide,
            InitiativeLabels labels,
            MessageSource texts,
            JsonMapper json) {
        this.enrolments = enrolments;
        this.decide = decide;
        this.labels = labels;
        this.texts = texts;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Enrolment enrolment = enrolments.ofTask(UUID.fromString(task.businessKey()));
        ObjectNode data = json.createObjectNode()
                .put("firm", enrolment.firm())
                .put(
                        "place",
                        texts.getMessage("ChainLink." + enrolment.chainLink(), null, LocaleContextHolder.getLocale()));
        if (enrolment.why() != null) {
            data.put("why", enrolment.why());
        }
        if (enrolment.primaryInitiative() != null) {
            data.put("identity", labels.of(enrolment.primaryInitiative()));
        }
        return FormPrefill.of(data);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, DecideEnrolmentForm form) {
        UUID enrolment = UUID.fromString(task.businessKey());
        boolean admitted = form.decision() == DecideEnrolmentForm.Decision.ENROL;
        if (admitted) {
            decide.enrol(enrolment);
        } else {
            decide.decline(enrolment, String.valueOf(form.grounds()).strip());
        }
        return Map.of("admitted", admitted);
    }
}
