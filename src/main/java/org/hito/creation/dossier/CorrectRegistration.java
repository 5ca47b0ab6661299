package org.hito.creation.dossier;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.SharedAuditEvents;
import org.hito.creation.phase.Registrations;
import org.hito.creation.phase.TeamOptions;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.correction.AnswerChanges;
import org.hito.workflow.correction.CorrectionReasonField;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.StartFormSubject;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The director corrects how the initiative was registered: all answers until the first milestone is submitted, and its name, activity
 * and territory at any time. Dates and team have their own commands.
 */
@Component
class CorrectRegistration {

    private static final List<String> SHOWN =
            List.of("plannedM1", "plannedM2", "plannedM3", "plannedM4", "professional", "secretary");

    private final Registrations registrations;
    private final DeployedForms deployed;
    private final TaskForms forms;
    private final FormSubmission submission;
    private final CorrectionReasonField reason;
    private final TeamOptions options;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final JsonMapper json;
    private final Clock clock;

    CorrectRegistration(
            Registrations registrations,
            DeployedForms deployed,
            TaskForms forms,
            FormSubmission submission,
            CorrectionReasonField reason,
            TeamOptions options,
            Initiatives initiatives,
            InitiativeAccess access,
            AuditLog auditLog,
            CurrentUser currentUser,
            JsonMapper json,
            Clock clock) {
        this.registrations = registrations;
        this.deployed = deployed;
        this.forms = forms;
        this.submission = submission;
        this.reason = reason;
        this.options = options;
        this.initiatives = initiatives;
        this.access = access;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.json = json;
        this.clock = clock;
    }

    Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(PhaseCorrectionRule.permission(initiative, Phase.MOBILISATION));
    }

    TaskForms.PreparedForm form(Initiative initiative) {
        permission(initiative).require();
        return form(initiative, storedRegistration(initiative.id()));
    }

    private Registrations.StoredRegistration storedRegistration(UUID initiative) {
        return registrations.of(initiative).orElseThrow(() -> new NotFound("problem.step-not-found"));
    }

    private TaskForms.PreparedForm form(Initiative initiative, Registrations.StoredRegistration storedRegistration) {
        return reason.addTo(
                forms.withEarlierAnswers(
                                deployed.in(storedRegistration.deployment(), Registrations.FORM),
                                new FormPrefill(null, options.all()),
                                storedRegistration.data(),
                                new StartFormSubject(initiative.id(), null))
                        .withReadOnly(SHOWN),
                initiative.milestone(Phase.MOBILISATION).round() > 0);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    void execute(UUID id, ObjectNode sent) {
        // The lock makes a concurrent submission of the milestone wait.
        Initiative initiative = initiatives.locked(id);
        permission(initiative).require();
        Registrations.StoredRegistration before = storedRegistration(id);
        TaskForms.PreparedForm preparedForm = form(initiative, before);
        StaleForm.reject(
                preparedForm, sent, ChangeLog.ofInitiative(id, SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED));
        ObjectNode accepted = submission
                .accept(preparedForm.schema(), sent, preparedForm.initial(), id)
                .data();
        String grounds = reason.extract(accepted);
        store(id, before, accepted, grounds, preparedForm);
    }

    /** The fields that describe the initiative, with their current values. They can be corrected at any time. */
    TaskForms.PreparedForm description(Initiative initiative) {
        ObjectNode current = json.createObjectNode()
                .put("name", initiative.name())
                .put("economicActivity", initiative.economicActivity())
                .put("activityName", initiative.activityName())
                .put("territory", initiative.territory());
        TaskForms.PreparedForm form = forms.withEarlierAnswers(
                deployed.in(storedRegistration(initiative.id()).deployment(), Registrations.FORM),
                FormPrefill.NONE,
                current,
                new StartFormSubject(initiative.id(), initiative.id()));
        return form.withSchema(form.schema().only(current.propertyNames()));
    }

    /** Stores the validated answers to {@link #description}. The caller has locked the initiative. */
    void describe(UUID id, FormInput input, String grounds) {
        Registrations.StoredRegistration before = storedRegistration(id);
        store(id, before, before.data().deepCopy().setAll(input.data()), grounds, input.form());
    }

    private void store(
            UUID id,
            Registrations.StoredRegistration before,
            ObjectNode answers,
            String grounds,
            TaskForms.PreparedForm preparedForm) {
        ObjectNode after = (ObjectNode) json.readTree(answers.toString());
        ObjectNode changes = AnswerChanges.between(before.data(), after);
        if (changes.isEmpty()) {
            throw new BadInput("problem.nothing-corrected");
        }
        initiatives.change(id, it -> {
            it.describe(
                    text(after, "name"),
                    text(after, "economicActivity"),
                    text(after, "activityName"),
                    text(after, "territory"));
            return it;
        });
        Instant now = clock.instant();
        registrations.correct(id, after, currentUser.person(), now);
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED)
                .with("form", Registrations.FORM)
                .with("grounds", grounds)
                .with("data", changes)
                .with("registeredName", text(after, "name"))
                .with("territory", text(after, "territory"))
                .with("economicActivity", text(after, "economicActivity"))
                .with("activityName", text(after, "activityName"))
                .with("described", after)
                .with("corrections", before.corrections() + 1)
                .with("correctedAt", now.toString())
                .reference(preparedForm.form().reference()));
    }

    private static String text(JsonNode data, String key) {
        return data.path(key).asString("");
    }
}
