package org.hito.firms.deal;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.firms.event.FirmEvent;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;

/** Records that a firm agreed at a firm event to follow up with another party. */
@CommandRoute(
        name = "agree-contact",
        summary = "Record a contact that was agreed at an encounter",
        page = "/encounters/{id}/contacts",
        operation = "encounter_agree",
        status = HttpStatus.CREATED,
        notice = "encounter.agree.done")
@CommandForm(title = "encounter.agree")
public class AgreeContact implements FormCommand<FirmEvent, AgreedContact> {

    private final DealParties dealParties;
    private final DealTable table;
    private final DealAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    AgreeContact(
            DealParties dealParties, DealTable table, DealAuditWriter auditLog, CurrentUser currentUser, Clock clock) {
        this.dealParties = dealParties;
        this.table = table;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Override
    public FormPrefill prefill(FirmEvent it) {
        return new FormPrefill(null, Map.of("firms", dealParties.options(it)));
    }

    @Override
    public Permission permission(FirmEvent it) {
        return dealParties.permission(it);
    }

    @Override
    public AgreedContact execute(FirmEvent firmEvent, FormInput input) {
        AgreeContactForm form = input.validate(AgreeContactForm.class);
        input.reject(dealParties.rejectSameParty(firmEvent.initiative(), form.firm(), "other", form.other()));
        AgreedContact made = new AgreedContact(
                UUID.randomUUID(),
                dealParties.firm(form.firm()),
                dealParties.party(firmEvent.initiative(), form.other()),
                form.agreed().strip(),
                clock.instant());
        table.add(firmEvent.id(), made, currentUser.person());
        auditLog.agreed(firmEvent, made);
        return made;
    }
}
