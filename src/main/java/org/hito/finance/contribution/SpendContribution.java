package org.hito.finance.contribution;

import java.math.BigDecimal;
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

/** Records an expense from a contribution. No more can be spent than was received. */
@Order(2)
@CommandRoute(
        name = "spend-contribution",
        summary = "Record an expense from a contribution",
        page = "/contributions/{id}/spendings",
        operation = "contribution_spend",
        notice = "funding.spendings.noted",
        may = "spend")
@CommandForm(title = "funding.spendings", lead = "funding.spendings.lead", branching = true)
public class SpendContribution implements FormCommand<Contribution, Contribution> {

    private final MovementRecorder movements;
    private final FundedProjectLookup projects;
    private final TeamAccess team;
    private final ContributionBalances contributionBalances;

    SpendContribution(
            MovementRecorder movements,
            FundedProjectLookup projects,
            TeamAccess team,
            ContributionBalances contributionBalances) {
        this.movements = movements;
        this.projects = projects;
        this.team = team;
        this.contributionBalances = contributionBalances;
    }

    @Override
    public Permission permission(Contribution contribution) {
        return contribution.standing(team.memberPermission(contribution.initiative()));
    }

    @Override
    public Permission precondition(Contribution contribution) {
        Permission funded = projects.mayMoveMoney(contribution.project())
                .unless(contribution.unspent().signum() == 0, () -> ContributionExceeded.received(contribution));
        return funded.isGranted() ? projects.maySpend(contribution) : funded;
    }

    @Override
    public FormPrefill prefill(Contribution contribution) {
        BigDecimal balance = contributionBalances.of(contribution).left();
        return movements.prefill(
                contribution, projects.limit(contribution).map(balance::min).orElse(balance));
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Contribution contribution) {
        return movements.adjust(form, contribution);
    }

    @Override
    public Contribution execute(Contribution contribution, FormInput input) {
        return movements.record(Movement.Kind.SPENT, contribution, input, expense -> {
            if (expense.amount().compareTo(contribution.unspent()) > 0) {
                throw ContributionExceeded.received(contribution);
            }
        });
    }
}
