package org.hito.firms.referral;

import org.hito.command.CommandRoute;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.referral.Referral.ReferralOutcome;
import org.hito.platform.community.CommunityCalendar;
import org.hito.register.EditRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records the outcome of referring a firm's need to a bank or another institution, or corrects or annuls the referral.
 */
@CommandRoute(
        name = "update-referral",
        summary = "Record the outcome of a referral, or correct or annul it",
        page = "/referrals/{id}/edit",
        notice = "referral.updated")
@CommandForm(title = "referral.update", branching = true)
public class UpdateReferral extends EditRecord<Referral> {

    private final CommunityCalendar calendar;

    UpdateReferral(Register<Referral> referrals, CommunityCalendar calendar) {
        super(referrals, FirmAuditEvents.REFERRAL_UPDATED);
        this.calendar = calendar;
    }

    @Override
    protected void complete(ObjectNode columns, Referral before) {
        if (columns.path("outcome").asString().equals(ReferralOutcome.PENDING.name())) {
            columns.putNull("decided_on");
        } else if (!columns.hasNonNull("decided_on")) {
            columns.put("decided_on", calendar.today().toString());
        }
    }
}
