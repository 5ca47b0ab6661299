package org.hito.operation.year.query;

import java.time.LocalDate;
import java.util.Optional;
import org.hito.initiative.TeamAccess;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.budget.ActionSpending;
import org.hito.operation.year.budget.YearBudget;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Reads a plan's costs and its expenses separately, because a report takes the costs as they were stored, and the expenses by their day. */
@Component
public class YearBudgets {

    private final YearActions actions;
    private final ApprovedPlans plans;
    private final ActionSpending spending;
    private final TeamAccess team;
    private final CommunityCalendar calendar;

    YearBudgets(
            YearActions actions,
            ApprovedPlans plans,
            ActionSpending spending,
            TeamAccess team,
            CommunityCalendar calendar) {
        this.actions = actions;
        this.plans = plans;
        this.spending = spending;
        this.team = team;
        this.calendar = calendar;
    }

    /** Without expenses. */
    public YearBudget of(OperatingYear year) {
        ApprovedPlans.PlanState plan = plans.of(year);
        return new YearBudget(
                actions.of(year.id()),
                actions.dropped(year.id()),
                plan.comparison().changes(),
                plan.amendment());
    }

    /**
     * Adds the expenses up to and including a day. For councils and advisers it is empty, except today and at the end of the year: the
     * difference between two days would be a single expense.
     */
    public Optional<YearBudget> withExpenses(OperatingYear year, YearBudget budget, LocalDate day) {
        boolean readsExpenses = team.readsConfidential(year.initiative());
        if (!readsExpenses && day.isBefore(calendar.today()) && !day.equals(year.last())) {
            return Optional.empty();
        }
        return Optional.of(new YearBudget(
                spending.of(year, budget.actions(), day, readsExpenses),
                spending.of(year, budget.dropped(), day, readsExpenses),
                budget.changes(),
                budget.amendment()));
    }
}
