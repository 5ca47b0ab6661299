package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;

/** Sets a new due date for the outstanding part of a pledge. The first due date stays visible. */
@Order(4)
@CommandRoute(
        name = "reschedule-contribution",
        summary = "Set a new due date for the outstanding part of a pledge, with reasons",
        page = "/contributions/{id}/reschedule",
        may = "reschedule",
        errors = CommandRoute.Errors.ALL,
        notice = "funding.rescheduled")
class ReschedulePledge implements InputCommand<Contribution, ReschedulePledge.NewDueDate, Contribution> {

    /** @param due today or later */
    public record NewDueDate(@Nullable String due, @Nullable String grounds) {}

    private final ContributionTable table;
    private final PledgeEdits edits;
    private final ClosedYearGuard closedYearGuard;
    private final TeamAccess team;

    ReschedulePledge(ContributionTable table, PledgeEdits edits, ClosedYearGuard closedYearGuard, TeamAccess team) {
        this.table = table;
        this.edits = edits;
        this.closedYearGuard = closedYearGuard;
        this.team = team;
    }

    @Override
    public Permission permission(Contribution contribution) {
        return contribution.standing(team.permission(contribution.initiative()));
    }

    @Override
    public Permission precondition(Contribution contribution) {
        return PledgeEdits.outstanding(contribution)
                .and(closedYearGuard.permission(contribution.initiative(), contribution.expectedOn()));
    }

    @Override
    public Contribution execute(Contribution contribution, NewDueDate input, InputCheck check) {
        LocalDate due = check.day("due", input.due());
        String grounds = check.grounds(input.grounds());
        check.validate();
        if (due.equals(contribution.due())) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        closedYearGuard.announce(contribution.initiative(), grounds, contribution.expectedOn(), due);
        table.reschedule(contribution.id(), due);
        return edits.record(contribution, PledgeChange.Kind.RESCHEDULED, BigDecimal.ZERO, grounds);
    }
}
