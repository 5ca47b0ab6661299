package org.hito.operation.agreement;

import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.identity.People;
import org.hito.initiative.TeamAccess;
import org.hito.platform.BadInput;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional write what members agree to, from a first text of ours; who may sign is told. */
@Component
public class WriteAgreement implements StartForm {

    private static final String FORM = "write-agreement";

    private final StartForms forms;
    private final Agreements agreements;
    private final TeamAccess team;
    private final People people;
    private final TellSigners signers;
    private final Trail trail;
    private final MessageSource messages;
    private final JsonMapper json;
    private final Clock clock;

    WriteAgreement(
            StartForms forms,
            Agreements agreements,
            TeamAccess team,
            People people,
            TellSigners signers,
            Trail trail,
            MessageSource messages,
            JsonMapper json,
            Clock clock) {
        this.forms = forms;
        this.agreements = agreements;
        this.team = team;
        this.people = people;
        this.signers = signers;
        this.trail = trail;
        this.messages = messages;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        team.mustRecord(initiative);
        return FormPrefill.of(json.createObjectNode()
                .put(
                        "text",
                        agreements
                                .last(initiative)
                                .map(Agreement::text)
                                .orElseGet(() -> messages.getMessage(
                                        "agreement.first-text", null, LocaleContextHolder.getLocale()))));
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
        StartForms.Filled<WriteAgreementForm> filled =
                forms.accept(handed(initiative), sent, null, WriteAgreementForm.class);
        Optional<Agreement> before = agreements.last(initiative);
        String text = filled.form().text();
        if (before.filter(it -> it.text().equals(text)).isPresent()) {
            throw StateMoved.slip("problem.agreement-same");
        }
        int version = before.map(Agreement::version).orElse(0) + 1;
        agreements.add(new Agreement(initiative, version, text, people.current().id(), clock.instant()));
        trail.record(TrailEntry.of(AuditStream.initiative(initiative), "operation.agreement-written")
                .with("version", version)
                .with("text", text)
                .reference(filled.handed().form().reference()));
        signers.tell(initiative);
    }
}
