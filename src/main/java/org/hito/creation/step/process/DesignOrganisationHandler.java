package org.hito.creation.step.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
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
    public FormSchema offered(TaskFacts task, FormSchema form) {
        return openSeats.allowingOpenSeats(form);
    }

    @Override
    public ObjectNode completed(TaskFacts task, FormSchema form, ObjectNode sent) {
        return openSeats.completed(task.initiativeId(), form, sent);
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        List<String> holders = named(answers, "holder");
        List<FieldError> errors = new ArrayList<>(seats.errors(task.initiativeId(), named(answers, "firm"), holders));
        List<String> positions = named(answers, "position");
        IntStream.range(0, positions.size())
                .filter(it -> positions.get(it).isEmpty() && !holders.get(it).isEmpty())
                .forEach(it -> errors.add(FieldError.of("advisorySeats[%d].position".formatted(it), "required")));
        return errors;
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
