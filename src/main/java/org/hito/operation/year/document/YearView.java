package org.hito.operation.year.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.hito.finance.totals.PeriodCash;
import org.hito.operation.plan.ActionDependencies;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.ReportingPeriod;
import org.hito.operation.year.SustainabilityFactor;
import org.hito.operation.year.UnfinishedPredecessors;
import org.hito.operation.year.budget.AmendmentStatus;
import org.hito.operation.year.budget.BudgetRow;
import org.hito.operation.year.budget.OtherSpending;
import org.hito.operation.year.budget.PlanChange;
import org.hito.operation.year.budget.YearBudget;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.results.design.EvaluationDesignPart;
import org.hito.workflow.task.answer.DoneStep;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's operating year as pages show it and councils receive it: its plan, reports and results.
 *
 * @param evaluation null until there is one
 * @param summary the director's summary in the annual report, or null
 * @param design the evaluation design for the initiative and its cluster, or null if there is none
 * @param compared participating firms compared with others, by indicator; null before the evaluation
 * @param end how the initiative ended with this year, or null
 * @param approvedBudget that of the last approved plan or amendment; null until the plan is approved
 * @param currentBudget the cost of {@code actions}. Like {@code amendment}, it is null in documents of earlier releases
 * @param changes the actions that were added, dropped or given another cost since the last approval
 * @param dropped the actions that were dropped from the plan
 * @param unassignedSpent the year's operating expenses in pesos that name no action; null where it is withheld, and until the plan is approved
 * @param otherSpent how the actions' expenses add up to the year's; null in the same cases
 * @param money that of the calendar year; present only in an annual report
 * @param steps present only if the chamber has added steps to the year
 */
public record YearView(
        int year,
        @Nullable String goal,
        List<YearAction> actions,
        List<Quarter> quarters,
        List<FactorRating> factors,
        @Nullable Evaluation evaluation,
        @Nullable String summary,
        @Nullable EvaluationDesignSummary design,
        @Nullable List<IndicatorComparison> compared,
        @Nullable Closure end,
        @Nullable BigDecimal approvedBudget,
        @Nullable BigDecimal currentBudget,
        @Nullable AmendmentStatus amendment,
        List<PlanChange> changes,
        List<YearAction> dropped,
        @Nullable BigDecimal unassignedSpent,
        @Nullable OtherSpending otherSpent,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<PeriodCash> money,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<DoneStep> steps) {

    /** Documents of earlier releases have neither changes nor dropped actions. */
    public YearView {
        changes = Objects.requireNonNullElse(changes, List.of());
        dropped = Objects.requireNonNullElse(dropped, List.of());
    }

    /**
     * A progress report.
     *
     * @param quarter the number of its period
     * @param periods the number of periods in the year; null in documents that were frozen when all years had quarters
     */
    public record Quarter(int quarter, @Nullable Integer periods, String summary, LocalDate on) {

        public String textKey() {
            return new ReportingPeriod(quarter, periods == null ? ReportingPeriod.QUARTERS : periods).textKey();
        }
    }

    /** @param rating GOOD, MIXED or POOR */
    @Schema(name = "Rated")
    public record FactorRating(SustainabilityFactor factor, String rating, String evidence) {

        public boolean weak() {
            return rating.equals("POOR");
        }
    }

    /** @param achieved YES, PARTLY or NO */
    public record Evaluation(String achieved, String results, String lessons) {}

    /** The initiative and its cluster are evaluated separately. */
    @Schema(name = "Designed")
    public record EvaluationDesignSummary(EvaluationDesignPart initiative, EvaluationDesignPart cluster) {}

    /**
     * @param said the result in a sentence
     * @param trust how reliable it is
     */
    @Schema(name = "Compared")
    public record IndicatorComparison(String indicator, String said, String trust) {}

    /** @param farewell what the initiative leaves behind */
    @Schema(name = "End")
    public record Closure(LocalDate on, String farewell, List<SettledItem> matters) {}

    /**
     * An item that was open at the closure.
     *
     * @param fate HANDED_OVER, RETURNED_TO_GIVER or ENDED
     * @param keeper who is responsible for it now
     */
    @Schema(name = "SettledMatter")
    public record SettledItem(String matter, String fate, String keeper) {}

    /** An action's predecessors: those that it names, and the previous action if it follows that one. */
    public List<YearAction> awaited(YearAction action) {
        return ActionDependencies.of(actions).awaited().get(actions.indexOf(action)).stream()
                .map(actions::get)
                .toList();
    }

    /** The unfinished predecessors of an action that is in progress. */
    public List<YearAction> notAwaited(YearAction action) {
        return UnfinishedPredecessors.notAwaited(actions, action);
    }

    /** Whether any of its actions waits for another. */
    public boolean waiting() {
        return actions.stream().anyMatch(it -> !awaited(it).isEmpty());
    }

    public List<BudgetRow> budgetRows() {
        return budget().rows();
    }

    public @Nullable BigDecimal totalSpent() {
        return otherSpent == null ? budget().totalSpent() : NormalisedNumbers.number(otherSpent.ofPlan());
    }

    public boolean withholdsSpending() {
        return budget().totalSpent() == null;
    }

    private YearBudget budget() {
        return new YearBudget(actions, dropped, changes, Objects.requireNonNullElse(amendment, AmendmentStatus.NONE));
    }

    public long done() {
        return actions.stream().filter(YearAction::done).count();
    }

    public YearView reported(String newReport, List<PeriodCash> cash) {
        return new YearView(
                year,
                goal,
                actions,
                quarters,
                factors,
                evaluation,
                newReport,
                design,
                compared,
                end,
                approvedBudget,
                currentBudget,
                amendment,
                changes,
                dropped,
                unassignedSpent,
                otherSpent,
                cash,
                steps);
    }

    public YearView withSteps(List<DoneStep> done) {
        return new YearView(
                year,
                goal,
                actions,
                quarters,
                factors,
                evaluation,
                summary,
                design,
                compared,
                end,
                approvedBudget,
                currentBudget,
                amendment,
                changes,
                dropped,
                unassignedSpent,
                otherSpent,
                money,
                done);
    }

    /** Only the plan and its changes, with the goal that is proposed. */
    public YearView asAmendment(@Nullable String newGoal) {
        return new YearView(
                year,
                newGoal,
                actions,
                List.of(),
                List.of(),
                null,
                null,
                null,
                null,
                null,
                approvedBudget,
                currentBudget,
                AmendmentStatus.SUBMITTED,
                changes,
                dropped,
                null,
                null,
                null,
                null);
    }
}
