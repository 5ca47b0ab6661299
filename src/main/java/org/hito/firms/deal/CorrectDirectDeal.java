package org.hito.firms.deal;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Irreversible;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.event.FirmEvents;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;

/**
 * Corrects or removes a sale that did not result from a firm event. It has its own route, because the response of
 * {@link CorrectDeal} always names an event.
 */
@CommandRoute(
        name = "correct-direct-deal",
        summary = "Correct or remove a sale without an event",
        page = "/deals/{id}/edit",
        notice = "deals.corrected")
@CommandForm(title = "encounter.correct-deal", branching = true)
@Irreversible(value = "confirm.remove-deal", field = "action", option = "REMOVE")
@LocksInitiative("SELECT initiative FROM encounter_deal WHERE id = :id")
class CorrectDirectDeal implements FormCommand<Deal, Deal>, SubjectLoader<Deal>, Edit<Deal> {

    private static final String NOT_FOUND = "problem.direct-deal-not-found";

    private final DealParties dealParties;
    private final DealTable table;
    private final DealAuditWriter auditLog;
    private final TeamAccess team;
    private final Participation participation;
    private final FirmEvents firmEvents;

    CorrectDirectDeal(
            DealParties dealParties,
            DealTable table,
            DealAuditWriter auditLog,
            TeamAccess team,
            Participation participation,
            FirmEvents firmEvents) {
        this.dealParties = dealParties;
        this.table = table;
        this.auditLog = auditLog;
        this.team = team;
        this.participation = participation;
        this.firmEvents = firmEvents;
    }

    @Override
    public Deal find(Target target) {
        return table.direct(target.id(NOT_FOUND))
                .filter(it -> firmEvents.sees(it.initiative()))
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public String page(Deal deal) {
        return deal.page();
    }

    @Override
    public String title(Deal deal) {
        return deal.seller().name();
    }

    @Override
    public Permission permission(Deal deal) {
        return team.permission(deal.initiative());
    }

    @Override
    public ChangeLog changes(Deal deal) {
        return ChangeLog.ofInitiative(deal.initiative(), FirmAuditEvents.DIRECT_DEAL_CORRECTED)
                .about(deal.id());
    }

    /** The seller remains an option after it has left the initiative. */
    @Override
    public FormPrefill prefill(Deal deal) {
        String seller = deal.seller().id().toString();
        List<FormOption> sellers = Stream.concat(
                        Stream.of(new FormOption(seller, deal.seller().name())),
                        participation.options(deal.initiative()).stream()
                                .filter(it -> !it.value().equals(seller)))
                .toList();
        return new FormPrefill(
                CorrectDeal.formData(deal).put("channel", deal.channel().name()), Map.of("firms", sellers));
    }

    @Override
    public Deal execute(Deal before, FormInput input) {
        DirectDealForm form = input.validate(DirectDealForm.class);
        if (form.action() == CorrectFirmEventResult.Action.REMOVE) {
            table.removeDeal(before.id());
            auditLog.direct(FirmAuditEvents.DIRECT_DEAL_REMOVED, before, form.grounds());
            return before;
        }
        input.reject(form.errors(before.initiative(), dealParties));
        Deal deal = form.toDeal(before.id(), before.initiative(), before.at(), dealParties);
        table.correct(deal);
        auditLog.direct(FirmAuditEvents.DIRECT_DEAL_CORRECTED, deal, form.grounds());
        return deal;
    }
}
