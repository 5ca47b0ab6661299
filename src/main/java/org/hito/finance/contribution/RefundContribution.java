package org.hito.finance.contribution;

import org.hito.command.CommandRoute;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.core.annotation.Order;

/** Returns unspent cash of a contribution to its funder. */
@Order(6)
@CommandRoute(
        name = Refunds.FORM,
        summary = "Refund unspent cash of a contribution to its funder",
        page = "/contributions/{id}/refunds",
        notice = "funding.refund.noted",
        may = "refund")
@CommandForm(title = "funding.refund", flatBody = true)
public class RefundContribution implements FormCommand<Contribution, Contribution> {

    private final Refunds refunds;

    RefundContribution(Refunds refunds) {
        this.refunds = refunds;
    }

    @Override
    public Permission permission(Contribution contribution) {
        return refunds.permission(contribution);
    }

    @Override
    public Permission precondition(Contribution contribution) {
        return refunds.precondition(contribution);
    }

    @Override
    public FormPrefill prefill(Contribution contribution) {
        return refunds.prefill(contribution);
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Contribution contribution) {
        return refunds.adjust(form, contribution);
    }

    @Override
    public Contribution execute(Contribution contribution, FormInput input) {
        return refunds.submit(contribution, input);
    }
}
