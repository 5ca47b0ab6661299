package org.hito.firms.referral;

import java.util.Map;
import org.hito.command.CommandRoute;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.firms.referral.Referral.ReferralOutcome;
import org.hito.register.AddRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormInput;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records that the initiative's director or a professional of its team referred a firm's need to a bank or another
 * institution. A need can have several referrals.
 */
@CommandRoute(
        name = "refer-need",
        summary = "Refer a need to a bank or another institution",
        page = "/needs/{id}/referrals/new",
        api = "POST /api/needs/{id}/referrals",
        status = HttpStatus.CREATED,
        notice = "referral.added")
@CommandForm(title = "referral.add")
public class ReferNeed extends AddRecord<Need, Referral> {

    ReferNeed(Register<Referral> referrals) {
        super(referrals, need -> Map.of("initiative", need.initiative(), "need", need.id()));
    }

    @Override
    protected void complete(ObjectNode columns, Need need, FormInput input) {
        columns.put("outcome", ReferralOutcome.PENDING.name());
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Need need, Model model) {
        return Needs.withFirm(standard, need);
    }
}
