package org.hito.finance.contribution;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;

/** Withdraws a pledge that will not be fulfilled. This is impossible once something has been received. */
@Order(3)
@CommandRoute(
        name = "withdraw-contribution",
        summary = "Withdraw a pledge, with reasons",
        page = "/contributions/{id}/withdraw",
        operation = "contribution_withdraw",
        may = "withdraw",
        notice = "funding.withdrawn")
@Irreversible("confirm.withdraw-pledge")
public class WithdrawContribution implements InputCommand<Contribution, ReasonRequest, None> {

    private final ContributionTable table;
    private final FundedProjectLookup projects;
    private final TeamAccess access;
    private final ContributionAuditWriter auditLog;
    private final Clock clock;
    private final ClosedYearGuard closedYearGuard;
    private final MessageSource messages;
    private final Amounts amounts;

    WithdrawContribution(
            ContributionTable table,
            FundedProjectLookup projects,
            TeamAccess access,
            ContributionAuditWriter auditLog,
            Clock clock,
            ClosedYearGuard closedYearGuard,
            MessageSource messages,
            Amounts amounts) {
        this.table = table;
        this.projects = projects;
        this.access = access;
        this.auditLog = auditLog;
        this.clock = clock;
        this.closedYearGuard = closedYearGuard;
        this.messages = messages;
        this.amounts = amounts;
    }

    @Override
    public Permission permission(Contribution contribution) {
        return access.permission(contribution.initiative());
    }

    @Override
    public Permission precondition(Contribution contribution) {
        Permission open = contribution
                .standing(Permission.granted())
                .unless(contribution.hasReceipts(), () -> new StateConflict("problem.contribution-received"));
        return open.isGranted()
                ? projects.mayWithdraw(contribution)
                        .and(closedYearGuard.permission(
                                contribution.initiative(), contribution.day(), contribution.expectedOn()))
                : open;
    }

    @Override
    public None execute(Contribution contribution, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        closedYearGuard.announce(contribution.initiative(), grounds, contribution.day(), contribution.expectedOn());
        Instant now = clock.instant();
        table.withdraw(contribution.id(), now);
        auditLog.withdrawn(contribution, grounds, now);
        return None.NONE;
    }

    @Override
    public Redirect redirect(Contribution contribution, None result, Redirect standard) {
        return standard.to("/initiatives/" + contribution.initiative() + "/funding");
    }

    @Override
    public List<String> consequences(Contribution contribution, Target target) {
        Object[] values = {amounts.of(contribution.amount(), contribution.currency()), contribution.purpose()};
        return List.of(messages.getMessage("confirm.withdraw-pledge.amount", values, LocaleContextHolder.getLocale()));
    }
}
