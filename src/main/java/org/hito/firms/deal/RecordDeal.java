package org.hito.firms.deal;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.firms.event.FirmEvent;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records a sale that resulted from a firm event. */
@CommandRoute(
        name = "record-deal",
        summary = "Record a sale that resulted from an encounter",
        page = "/encounters/{id}/deals",
        operation = "encounter_record",
        status = HttpStatus.CREATED,
        notice = "encounter.sell.done")
@CommandForm(title = "encounter.sell")
public class RecordDeal implements FormCommand<FirmEvent, FirmEventDeal> {

    private final DealParties dealParties;
    private final DealTable table;
    private final DealAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    RecordDeal(
            DealParties dealParties,
            DealTable table,
            DealAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.dealParties = dealParties;
        this.table = table;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public FormPrefill prefill(FirmEvent it) {
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", dealParties.options(it)));
    }

    @Override
    public Permission permission(FirmEvent it) {
        return dealParties.permission(it);
    }

    @Override
    public FirmEventDeal execute(FirmEvent firmEvent, FormInput input) {
        RecordDealForm form =
                input.validate(RecordDealForm.class, answers -> answers.notBefore("day", firmEvent.firstDay()));
        input.reject(dealParties.rejectSameParty(firmEvent.initiative(), form.seller(), "buyer", form.buyer()));
        Deal made = new Deal(
                UUID.randomUUID(),
                firmEvent.initiative(),
                DealChannel.EVENT,
                firmEvent.id(),
                firmEvent.name(),
                dealParties.firm(form.seller()),
                dealParties.party(firmEvent.initiative(), form.buyer()),
                form.what().strip(),
                form.amount(),
                form.currency(),
                form.day(),
                false,
                clock.instant());
        table.add(made, null, currentUser.person());
        auditLog.sold(firmEvent, made);
        return FirmEventDeal.of(made);
    }
}
