package org.hito.organisation.enrolment;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.TaxIdRule;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Proposes a registered firm as a participant of an initiative, and starts the process {@code firm-enrolment} with the
 * enrolment's id as its business key.
 */
@CommandRoute(
        name = "request-enrolment",
        summary =
                "Propose a firm for an initiative; the response says whether it is eligible, and if so the director gets a task",
        page = "/initiatives/{id}/enrolments/new",
        api = "POST /api/initiatives/{id}/enrolments",
        operation = "enrolment_request",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/enrolments")
@CommandForm(title = "actor.enrolment.new")
public class RequestEnrolment implements FormCommand<Initiative, Enrolment> {

    static final String PROCESS = "firm-enrolment";

    private final EnrolmentTable table;
    private final AdmissionTable admissions;
    private final Enrolments enrolments;
    private final EnrolmentAuditWriter auditLog;
    private final Processes processes;
    private final People people;
    private final Clock clock;
    private final EnrolmentCandidates candidates;
    private final Organisations organisations;
    private final JsonMapper json;

    RequestEnrolment(
            EnrolmentTable table,
            AdmissionTable admissions,
            Enrolments enrolments,
            EnrolmentAuditWriter auditLog,
            Processes processes,
            People people,
            Clock clock,
            EnrolmentCandidates candidates,
            Organisations organisations,
            JsonMapper json) {
        this.table = table;
        this.admissions = admissions;
        this.enrolments = enrolments;
        this.auditLog = auditLog;
        this.processes = processes;
        this.people = people;
        this.clock = clock;
        this.candidates = candidates;
        this.organisations = organisations;
        this.json = json;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return enrolments.permission(initiative.id()).and(initiative.status().workPermission());
    }

    /** The example is a firm that could be proposed, because any other tax id is refused. */
    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Initiative initiative) {
        return candidates
                .first(initiative.id())
                .map(it -> form.withSchema(form.schema().withExample("taxId", String.valueOf(it.taxId()))))
                .orElse(form);
    }

    /** A link from a firm's page names the firm. */
    @Override
    public TaskForms.PreparedForm preselect(TaskForms.PreparedForm form, Initiative initiative, Target target) {
        String participantId = target.parameter("actor");
        if (participantId == null) {
            return form;
        }
        ObjectNode data = json.createObjectNode();
        Organisation firm = organisations.get(Ids.of(participantId, "problem.actor-not-found"));
        fill(data, firm);
        return form.about(firm.id(), data);
    }

    @Override
    public Enrolment execute(Initiative subject, FormInput input) {
        RequestEnrolmentForm form = input.validate(RequestEnrolmentForm.class, this::noFirm);

        UUID initiative = subject.id();
        Organisation firm = firm(form.taxId()).orElseThrow();
        Enrolment made = new Enrolment(
                UUID.randomUUID(),
                initiative,
                firm.id(),
                firm.name(),
                form.chainLink(),
                form.why(),
                people.current().id(),
                clock.instant(),
                EnrolmentStatus.REQUESTED,
                List.of(),
                null,
                null,
                null,
                null,
                null,
                null);
        admissions.deleteSuperseded(initiative, firm.id());
        try {
            table.add(made);
        } catch (DuplicateKeyException twice) {
            throw StateConflict.harmless("problem.enrolment-twice", firm.name());
        }
        auditLog.requested(made);
        processes.start(PROCESS, made.id().toString(), Map.of("initiativeId", initiative.toString()));
        return table.get(made.id());
    }

    @Override
    public Redirect redirect(Initiative initiative, Enrolment enrolment, Redirect standard) {
        return enrolment.open()
                ? standard.notice("actor.enrolment.requested", "good")
                : standard.notice("actor.enrolment.not-eligible", "warm");
    }

    @Override
    public String location(Enrolment enrolment) {
        return "/api/enrolments/" + enrolment.id();
    }

    private List<FieldError> noFirm(Answers answers) {
        return answers
                .text("taxId")
                .flatMap(typed -> TaxIdRule.wrong(typed)
                        .or(() -> firm(typed).isPresent()
                                ? Optional.empty()
                                : Optional.of(new FieldError("taxId", "option", Map.of("kind", "unregistered")))))
                .stream()
                .toList();
    }

    private Optional<Organisation> firm(String taxId) {
        return TaxId.read(taxId)
                .map(TaxId.Typed::taxId)
                .flatMap(organisations::byTaxId)
                .filter(it -> it.kind() == ActorKind.FIRM);
    }

    private static void fill(ObjectNode data, Organisation firm) {
        if (firm.taxId() != null) {
            data.put("taxId", firm.taxId().toString());
        }
        if (!firm.chainLinks().isEmpty()) {
            data.put("chainLink", firm.chainLinks().get(0).name());
        }
    }
}
