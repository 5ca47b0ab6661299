package org.hito.firms.referral;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.firms.referral.Referral.ReferralOutcome;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartFormPage;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import tools.jackson.databind.node.JsonNodeFactory;

/** The director or a professional refers a need to a third party. A need can have several referrals. */
@CommandRoute(
        name = "refer-need",
        summary = "Refer a need to a bank or another institution",
        page = "/needs/{id}/referrals/new",
        api = "POST /api/needs/{id}/referrals",
        status = HttpStatus.CREATED,
        notice = "referral.added")
@CommandForm(title = "referral.add")
public class ReferNeed implements FormCommand<Need, Referral> {

    record ReferNeedForm(String institution, LocalDate referredOn, @Nullable String notes) {}

    private final Referrals referrals;
    private final TeamAccess team;
    private final CommunityCalendar calendar;

    ReferNeed(Referrals referrals, TeamAccess team, CommunityCalendar calendar) {
        this.referrals = referrals;
        this.team = team;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Need need) {
        return team.permission(need.initiative());
    }

    @Override
    public FormPrefill prefill(Need need) {
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("referredOn", calendar.today().toString()));
    }

    @Override
    public StartFormPage.Around layout(StartFormPage.Around standard, Need need, Model model) {
        return Needs.withFirm(standard, need);
    }

    @Override
    public Referral execute(Need need, FormInput input) {
        ReferNeedForm form = input.validate(ReferNeedForm.class);
        return referrals.save(
                ReferralRecords.RECORDED,
                new Referral(
                        UUID.randomUUID(),
                        need.initiative(),
                        need.id(),
                        form.institution().strip(),
                        form.referredOn(),
                        form.notes(),
                        ReferralOutcome.PENDING,
                        null,
                        null));
    }
}
