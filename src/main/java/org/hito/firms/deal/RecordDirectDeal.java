package org.hito.firms.deal;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.JsonNodeFactory;

/** Records a participating firm's sale that did not result from an event. */
@CommandRoute(
        name = "record-direct-deal",
        summary = "Record a sale without an event",
        page = "/initiatives/{id}/deals/new",
        api = "POST /api/initiatives/{id}/deals",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/deals",
        notice = "encounter.sell.done")
@CommandForm(title = "encounter.sell")
public class RecordDirectDeal implements FormCommand<Initiative, Deal> {

    private final DealParties dealParties;
    private final DealTable table;
    private final DealAuditWriter auditLog;
    private final TeamAccess team;
    private final Participation participation;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;

    RecordDirectDeal(
            DealParties dealParties,
            DealTable table,
            DealAuditWriter auditLog,
            TeamAccess team,
            Participation participation,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock) {
        this.dealParties = dealParties;
        this.table = table;
        this.auditLog = auditLog;
        this.team = team;
        this.participation = participation;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return new FormPrefill(
                JsonNodeFactory.instance
                        .objectNode()
                        .put("day", calendar.today().toString()),
                Map.of("firms", participation.options(initiative.id())));
    }

    @Override
    public Deal execute(Initiative initiative, FormInput input) {
        DirectDealForm form = input.validate(DirectDealForm.class);
        input.reject(form.errors(initiative.id(), dealParties));
        Deal deal = form.toDeal(UUID.randomUUID(), initiative.id(), clock.instant(), dealParties);
        table.add(deal, null, currentUser.person());
        auditLog.direct(deal);
        return deal;
    }
}
