package org.hito.operation.agreement;

import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores a new version of an initiative's members' agreement, and notifies everybody who may sign it. The team's
 * director or professional may do so.
 */
@CommandRoute(
        name = "write-agreement",
        summary = "Write a new version of the agreement, which all members sign again",
        page = "/initiatives/{id}/agreement/write",
        api = "POST /api/initiatives/{id}/agreement",
        operation = "agreement_write",
        back = "/initiatives/{id}/agreement")
@CommandForm(title = "agreement.write")
class WriteAgreement implements FormCommand<Initiative, None>, ApiView<Initiative, AgreementView>, Edit<Initiative> {

    private final AgreementTable agreementTable;
    private final TeamAccess team;
    private final People people;
    private final AgreementSignerNotifier signers;
    private final AuditLog auditLog;
    private final MessageSource messages;
    private final JsonMapper json;
    private final Clock clock;
    private final ReadAgreement read;

    WriteAgreement(
            AgreementTable agreementTable,
            TeamAccess team,
            People people,
            AgreementSignerNotifier signers,
            AuditLog auditLog,
            MessageSource messages,
            JsonMapper json,
            Clock clock,
            ReadAgreement read) {
        this.agreementTable = agreementTable;
        this.team = team;
        this.people = people;
        this.signers = signers;
        this.auditLog = auditLog;
        this.messages = messages;
        this.json = json;
        this.clock = clock;
        this.read = read;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public ChangeLog changes(Initiative initiative) {
        return ChangeLog.ofInitiative(initiative.id(), OperationAuditEvents.AGREEMENT_WRITTEN);
    }

    @Override
    public boolean isStored(Initiative initiative) {
        return agreementTable.last(initiative.id()).isPresent();
    }

    @Override
    public FormPrefill prefill(Initiative subject) {
        UUID initiative = subject.id();
        return FormPrefill.of(json.createObjectNode()
                .put(
                        "text",
                        agreementTable
                                .last(initiative)
                                .map(Agreement::text)
                                .orElseGet(() -> messages.getMessage(
                                        "agreement.first-text", null, LocaleContextHolder.getLocale()))));
    }

    @Override
    public None execute(Initiative subject, FormInput input) {
        UUID initiative = subject.id();
        String text = input.validate(WriteAgreementForm.class).text();
        Optional<Agreement> before = agreementTable.last(initiative);
        if (before.filter(it -> it.text().equals(text)).isPresent()) {
            throw StateConflict.harmless("problem.agreement-same");
        }
        int version = before.map(Agreement::version).orElse(0) + 1;
        agreementTable.add(
                new Agreement(initiative, version, text, people.current().id(), clock.instant()));
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), OperationAuditEvents.AGREEMENT_WRITTEN)
                .with("version", version)
                .with("text", text)
                .reference(input.form().reference()));
        signers.notifySigners(initiative);
        return None.NONE;
    }

    @Override
    public Redirect redirect(Initiative initiative, None result, Redirect standard) {
        return standard.notice("agreement.written", "good");
    }

    @Override
    public AgreementView view(Initiative initiative) {
        return read.of(initiative.id());
    }
}
