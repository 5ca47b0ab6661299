package org.hito.operation.agreement;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Members sign the text that holds: with an account, or on paper, which the team records. */
@Component
public class SignAgreement implements StartForm {

    private static final String FORM = "sign-agreement";

    private final StartForms forms;
    private final Agreements agreements;
    private final ReadAgreement read;
    private final Members members;
    private final TeamAccess team;
    private final Initiatives initiatives;
    private final People people;
    private final Trail trail;
    private final CommunityCalendar calendar;
    private final Clock clock;

    SignAgreement(
            StartForms forms,
            Agreements agreements,
            ReadAgreement read,
            Members members,
            TeamAccess team,
            Initiatives initiatives,
            People people,
            Trail trail,
            CommunityCalendar calendar,
            Clock clock) {
        this.forms = forms;
        this.agreements = agreements;
        this.read = read;
        this.members = members;
        this.team = team;
        this.initiatives = initiatives;
        this.people = people;
        this.trail = trail;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** Offers the members that have not signed; where all have, or there is no text, there is nothing to record. */
    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        team.mustRecord(initiative);
        Map<UUID, String> missing = read.missing(initiative);
        if (missing.isEmpty()) {
            throw StateMoved.slip("problem.agreement-nobody-missing");
        }
        return new FormPrefill(
                null,
                Map.of(
                        "members",
                        missing.entrySet().stream()
                                .map(it -> new FormOption(it.getKey().toString(), it.getValue()))
                                .toList()));
    }

    public TaskForms.Handed handed(UUID initiative) {
        return forms.handed(FORM, initiative);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public void submitted(UUID initiative, SentForm sent) {
        handed(initiative);
        submitted(initiative, forms.data(FORM, sent));
    }

    @Transactional
    public void submitted(UUID initiative, ObjectNode sent) {
        StartForms.Filled<SignAgreementForm> filled = forms.accept(
                handed(initiative),
                sent,
                initiative,
                SignAgreementForm.class,
                answers -> answers.notAhead("signedOn", calendar));
        SignAgreementForm form = filled.form();
        sign(
                initiative,
                form.organisation(),
                form.signer(),
                form.signedOn(),
                true,
                Objects.requireNonNullElse(form.evidence(), List.of()),
                filled.evidence());
    }

    /** The acting person signs for a member. For whoever may not there is nothing to sign. */
    @Transactional
    public void withAccount(UUID initiative, UUID organisation) {
        PersonView me = people.current();
        if (!members.of(initiative, me.id()).contains(organisation)) {
            throw new NotFound("problem.agreement-not-yours");
        }
        initiatives.mustBeAtWork(initiative);
        sign(initiative, organisation, me.displayName(), calendar.today(), false, List.of(), Map.of());
    }

    private void sign(
            UUID initiative,
            UUID organisation,
            String signer,
            LocalDate on,
            boolean paper,
            List<String> evidence,
            Map<String, String> hashes) {
        Agreement text =
                agreements.last(initiative).orElseThrow(() -> StateMoved.slip("problem.agreement-nobody-missing"));
        agreements.add(new Signature(
                UUID.randomUUID(),
                initiative,
                text.version(),
                organisation,
                signer,
                on,
                paper,
                evidence,
                people.current().id(),
                clock.instant()));
        trail.record(TrailEntry.of(AuditStream.initiative(initiative), "operation.agreement-signed")
                .with("version", text.version())
                .with("organisation", organisation.toString())
                .with("name", members.name(Map.of(), organisation))
                .with("signer", signer)
                .with("signedOn", on.toString())
                .with("onPaper", paper)
                .evidence(hashes));
    }
}
