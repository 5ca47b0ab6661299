package org.hito.firms.referral;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.firms.referral.Referral.ReferralOutcome;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records the outcome of a referral, corrects it or annuls it. */
@CommandRoute(
        name = "update-referral",
        summary = "Record the outcome of a referral, or correct or annul it",
        page = "/referrals/{id}/edit",
        notice = "referral.updated")
@CommandForm(title = "referral.update", branching = true)
public class UpdateReferral implements FormCommand<Referral, Referral>, Edit<Referral> {

    record UpdateReferralForm(
            ReferralOutcome outcome,
            @Nullable BigDecimal amount,
            @Nullable LocalDate decidedOn,
            String institution,
            LocalDate referredOn,
            @Nullable String notes) {}

    private final Referrals referrals;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final JsonMapper json;

    UpdateReferral(Referrals referrals, TeamAccess team, CommunityCalendar calendar, JsonMapper json) {
        this.referrals = referrals;
        this.team = team;
        this.calendar = calendar;
        this.json = json;
    }

    @Override
    public Permission permission(Referral referral) {
        return team.permission(referral.initiative());
    }

    @Override
    public ChangeLog changes(Referral referral) {
        return ChangeLog.ofInitiative(referral.initiative(), ReferralRecords.UPDATED)
                .about(referral.id());
    }

    @Override
    public FormPrefill prefill(Referral referral) {
        ObjectNode stored = json.valueToTree(referral);
        return FormPrefill.of(stored.remove(List.of("id", "initiative", "need")));
    }

    @Override
    public Referral execute(Referral before, FormInput input) {
        UpdateReferralForm form = input.validate(
                UpdateReferralForm.class,
                answers ->
                        answers.notBefore("decidedOn", answers.day("referredOn").orElse(LocalDate.MIN)));
        LocalDate decidedOn = form.outcome() == ReferralOutcome.PENDING
                ? null
                : Objects.requireNonNullElse(form.decidedOn(), calendar.today());
        return referrals.save(
                ReferralRecords.UPDATED,
                new Referral(
                        before.id(),
                        before.initiative(),
                        before.need(),
                        form.institution().strip(),
                        form.referredOn(),
                        form.notes(),
                        form.outcome(),
                        decidedOn,
                        form.amount()));
    }
}
