package org.hito.creation.step.process;

import java.util.List;
import java.util.Map;
import org.hito.creation.step.AdvisorySeats;
import org.hito.creation.step.OpenSeatsForm;
import org.hito.creation.step.OrganisationFormPrefill;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the task in which the team designs how an initiative is organised. It checks that the nine proposed advisers
 * are different people from different firms of the cluster, unless their seats are left open.
 */
@Component
class DesignOrganisationHandler implements FormHandler<DesignOrganisationForm> {

    private final OrganisationFormPrefill organisationFormPrefill;
    private final AdvisorySeats seats;
    private final OpenSeatsForm openSeats;

    DesignOrganisationHandler(
            OrganisationFormPrefill organisationFormPrefill, AdvisorySeats seats, OpenSeatsForm openSeats) {
        this.organisationFormPrefill = organisationFormPrefill;
        this.seats = seats;
        this.openSeats = openSeats;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return organisationFormPrefill.of(task.initiativeId());
    }

    @Override
    public FormPrefill pagePrefill(TaskFacts task) {
        return organisationFormPrefill.forPage(task.initiativeId());
    }

    @Override
    public FormSchema pageForm(FormSchema form) {
        return openSeats.forPage(form);
    }

    @Override
    public ObjectNode completed(TaskFacts task, ObjectNode sent) {
        return openSeats.completed(task.initiativeId(), sent);
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        return seats.errors(task.initiativeId(), named(answers, "firm"), named(answers, "holder"));
    }

    private static List<String> named(Answers answers, String field) {
        return answers.rows("advisorySeats").stream()
                .map(it -> it.text(field).orElse(""))
                .toList();
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, DesignOrganisationForm form) {
        return Map.of();
    }
}
