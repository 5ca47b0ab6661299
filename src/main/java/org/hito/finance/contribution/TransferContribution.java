package org.hito.finance.contribution;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.form.FormOption;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.core.annotation.Order;

/** Moves unspent cash to another contribution of the same funder, initiative and currency. */
@Order(7)
@CommandRoute(
        name = Refunds.TRANSFER_FORM,
        summary = "Move unspent cash to another contribution of the same funder",
        page = "/contributions/{id}/transfers",
        notice = "funding.transfer.noted",
        may = "transfer")
@CommandForm(title = "funding.transfer", flatBody = true)
class TransferContribution implements FormCommand<Contribution, Contribution> {

    private final Refunds refunds;
    private final FundedProjectLookup projects;

    TransferContribution(Refunds refunds, FundedProjectLookup projects) {
        this.refunds = refunds;
        this.projects = projects;
    }

    @Override
    public Permission permission(Contribution contribution) {
        return refunds.permission(contribution);
    }

    @Override
    public Permission precondition(Contribution contribution) {
        Permission refundable = refunds.precondition(contribution);
        return refundable.unless(
                refundable.isGranted() && refunds.targets(contribution).isEmpty(),
                () -> new StateConflict("problem.transfer-nowhere", contribution.contributor()));
    }

    @Override
    public FormPrefill prefill(Contribution contribution) {
        Map<UUID, String> names = projects.of(contribution.initiative());
        List<FormOption> options = refunds.targets(contribution).stream()
                .map(it -> new FormOption(
                        it.id().toString(),
                        it.purpose() + (it.project() == null ? "" : " · " + names.get(it.project()))))
                .toList();
        return new FormPrefill(
                refunds.prefill(contribution).data(), Map.of("contributions", options), contribution.currency());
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
