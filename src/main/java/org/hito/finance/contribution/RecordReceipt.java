package org.hito.finance.contribution;

import org.hito.command.CommandRoute;
import org.hito.finance.ledger.Movement;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.core.annotation.Order;

/**
 * Records that cash or goods of a pledged contribution were received. Cash may exceed the pledged amount; a
 * contribution in kind may not.
 */
@Order(1)
@CommandRoute(
        name = "record-receipt",
        summary = "Record a receipt of a contribution",
        page = "/contributions/{id}/receipts",
        operation = "contribution_receive",
        notice = "funding.receipts.noted",
        may = "receive")
@CommandForm(title = "funding.receipts", lead = "funding.receipts.lead", branching = true)
public class RecordReceipt implements FormCommand<Contribution, Contribution> {

    private final MovementRecorder movements;
    private final FundedProjectLookup projects;
    private final TeamAccess team;

    RecordReceipt(MovementRecorder movements, FundedProjectLookup projects, TeamAccess team) {
        this.movements = movements;
        this.projects = projects;
        this.team = team;
    }

    @Override
    public Permission permission(Contribution contribution) {
        return contribution.standing(team.memberPermission(contribution.initiative()));
    }

    @Override
    public Permission precondition(Contribution contribution) {
        return projects.mayMoveMoney(contribution.project())
                .unless(
                        !contribution.cash() && contribution.unreceived().signum() == 0,
                        () -> ContributionExceeded.promised(contribution));
    }

    @Override
    public FormPrefill prefill(Contribution contribution) {
        return movements.prefill(contribution, contribution.unreceived());
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Contribution contribution) {
        return movements.adjust(form, contribution);
    }

    @Override
    public Contribution execute(Contribution contribution, FormInput input) {
        return movements.record(Movement.Kind.RECEIVED, contribution, input, receipt -> {
            if (!contribution.cash() && receipt.amount().compareTo(contribution.unreceived()) > 0) {
                throw ContributionExceeded.promised(contribution);
            }
        });
    }
}
