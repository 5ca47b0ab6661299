package org.hito.operation.year.query;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.FundingPeriods;
import org.hito.initiative.TeamAccess;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.SustainabilityFactor;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.budget.ActionSpending;
import org.hito.operation.year.budget.OtherSpending;
import org.hito.operation.year.document.YearView;
import org.hito.platform.community.CommunityCalendar;
import org.hito.results.comparison.CompareFirms;
import org.hito.results.comparison.FirmComparisonTexts;
import org.hito.results.design.EvaluationDesigns;
import org.hito.workflow.task.answer.DoneStep;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.StepAnswers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Builds the {@link YearView} of an initiative's operating year from its plan, submitted forms and measurements.
 * Confidential details are included only for the initiative's team and auditors.
 */
@Component
public class ReadYear {

    private final YearActions actions;
    private final FormEntries entries;
    private final EvaluationDesigns designs;
    private final CompareFirms compare;
    private final FirmComparisonTexts comparisonTexts;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final TeamAccess team;
    private final StepAnswers answers;
    private final ApprovedPlans plans;
    private final FundingPeriods funding;
    private final ActionSpending spending;

    ReadYear(
            YearActions actions,
            FormEntries entries,
            EvaluationDesigns designs,
            CompareFirms compare,
            FirmComparisonTexts comparisonTexts,
            CommunityCalendar calendar,
            Clock clock,
            TeamAccess team,
            StepAnswers answers,
            ApprovedPlans plans,
            ActionSpending spending,
            FundingPeriods funding) {
        this.actions = actions;
        this.entries = entries;
        this.designs = designs;
        this.compare = compare;
        this.comparisonTexts = comparisonTexts;
        this.calendar = calendar;
        this.clock = clock;
        this.team = team;
        this.answers = answers;
        this.plans = plans;
        this.spending = spending;
        this.funding = funding;
    }

    public YearView of(OperatingYear operatingYear) {
        return of(operatingYear, team.readsConfidential(operatingYear.initiative()));
    }

    /** The year as any council member may read it. */
    public YearView forCouncil(OperatingYear operatingYear) {
        return of(operatingYear, false);
    }

    private YearView of(OperatingYear operatingYear, boolean readsExpenses) {
        LocalDate until = calendar.today();
        List<FormEntry> formEntries = entries.about(operatingYear.id().toString());

        YearView.Evaluation evaluation = evaluation(newest(formEntries, "evaluate-year"));
        ApprovedPlans.PlanState plan = plans.of(operatingYear);
        List<YearAction> planned = spending.of(operatingYear, actions.of(operatingYear.id()), until, readsExpenses);
        List<YearAction> dropped =
                spending.of(operatingYear, actions.dropped(operatingYear.id()), until, readsExpenses);
        OtherSpending other =
                spending.others(operatingYear, Stream.concat(planned.stream(), dropped.stream()), until, readsExpenses);
        return new YearView(
                operatingYear.number(),
                operatingYear.goal(),
                planned,
                quarters(operatingYear, formEntries),
                factors(newest(formEntries, "review-factors")),
                evaluation,
                report(operatingYear, formEntries),
                designed(operatingYear),
                evaluation == null ? null : compared(operatingYear),
                end(formEntries, () -> team.readsConfidential(operatingYear.initiative())),
                operatingYear.approvedAt() == null ? null : plan.comparison().approvedBudget(),
                plan.comparison().currentBudget(),
                plan.amendment(),
                plans.explained(operatingYear, plan),
                dropped,
                other == null ? null : other.unassigned(),
                other,
                null,
                ownSteps(operatingYear, formEntries));
    }

    /**
     * Only what people wrote, without money and indicators. It needs no current user.
     *
     * @param confidential whether to include what only the team and auditors read
     */
    YearView written(OperatingYear year, boolean confidential) {
        List<FormEntry> formEntries = entries.about(year.id().toString());
        return new YearView(
                year.number(),
                year.goal(),
                actions.of(year.id()),
                quarters(year, formEntries),
                factors(newest(formEntries, "review-factors")),
                evaluation(newest(formEntries, "evaluate-year")),
                report(year, formEntries),
                null,
                null,
                end(formEntries, () -> confidential),
                null,
                null,
                null,
                List.of(),
                List.of(),
                null,
                null,
                null,
                confidential ? answers.own(formEntries) : null);
    }

    /** A year that is still under way has a report only if it was recalled. */
    private static @Nullable String report(OperatingYear year, List<FormEntry> formEntries) {
        JsonNode report = year.status() == YearStatus.APPROVED ? null : newest(formEntries, "report-year");
        return report == null ? null : report.path("summary").asString();
    }

    /** The year as it is submitted to a council. */
    public YearView toSubmit(OperatingYear operatingYear) {
        return forCouncil(operatingYear)
                .withSteps(answers.about(operatingYear.id().toString()));
    }

    /** The annual report, with the money as it stood at the end of the year. */
    public YearView toReport(OperatingYear operatingYear, String summary) {
        UUID initiative = operatingYear.initiative();
        LocalDate end = Collections.min(List.of(operatingYear.last(), calendar.today()));
        FundingPeriod money = Objects.requireNonNull(
                funding.until(List.of(initiative), operatingYear.number(), end).get(initiative));
        return toSubmit(operatingYear).reported(summary, money.cash());
    }

    /** Councils read these steps only once they are submitted. */
    private List<DoneStep> ownSteps(OperatingYear operatingYear, List<FormEntry> entries) {
        return entries.stream().anyMatch(FormEntry::isOwnStep) && team.readsConfidential(operatingYear.initiative())
                ? answers.own(entries)
                : List.of();
    }

    /** The year's rating of each factor, in order. Empty if they were not rated. */
    public List<YearView.FactorRating> factors(OperatingYear operatingYear) {
        return factors(newest(entries.about(operatingYear.id().toString()), "review-factors"));
    }

    /** The open items name debts of firms and unsubmitted projects, so only the team and auditors get them. */
    private YearView.@Nullable Closure end(List<FormEntry> formEntries, BooleanSupplier confidential) {
        return formEntries.stream()
                .filter(it -> it.form().equals("close-in-order"))
                .findFirst()
                .map(it -> new YearView.Closure(
                        calendar.dayOf(it.at()),
                        it.data().path("farewell").asString(""),
                        Stream.of("money", "matters")
                                .filter(list -> confidential.getAsBoolean())
                                .flatMap(list -> it.data().path(list).valueStream())
                                .map(row -> new YearView.SettledItem(
                                        row.path("matter").asString(""),
                                        row.path("fate").asString(""),
                                        row.path("keeper").asString("")))
                                .toList()))
                .orElse(null);
    }

    /** The evaluation design as of the year's closure. */
    private YearView.@Nullable EvaluationDesignSummary designed(OperatingYear operatingYear) {
        return designs.at(
                        operatingYear.initiative(),
                        operatingYear.closedAt() == null ? clock.instant() : operatingYear.closedAt())
                .map(it -> new YearView.EvaluationDesignSummary(it.own(), it.cluster()))
                .orElse(null);
    }

    private List<YearView.IndicatorComparison> compared(OperatingYear operatingYear) {
        return compare.of(operatingYear.initiative(), operatingYear.number()).stream()
                .map(it -> new YearView.IndicatorComparison(
                        it.name(), comparisonTexts.said(it), comparisonTexts.trust(it)))
                .toList();
    }

    private List<YearView.Quarter> quarters(OperatingYear operatingYear, List<FormEntry> formEntries) {
        List<YearView.Quarter> quarters = new ArrayList<>();
        formEntries.stream()
                .filter(it -> it.form().equals("report-quarter"))
                .forEach(it -> quarters.add(new YearView.Quarter(
                        operatingYear.period(quarters.size()).number(),
                        operatingYear.periods(),
                        it.data().path("summary").asString(""),
                        calendar.dayOf(it.at()))));
        return quarters;
    }

    /** The form has one row per factor, in order. */
    private static List<YearView.FactorRating> factors(@Nullable JsonNode review) {
        List<YearView.FactorRating> rated = new ArrayList<>();
        if (review != null) {
            for (JsonNode row : review.path("factors")) {
                rated.add(new YearView.FactorRating(
                        SustainabilityFactor.values()[rated.size()],
                        row.path("rating").asString(""),
                        row.path("evidence").asString("")));
            }
        }
        return rated;
    }

    private static YearView.@Nullable Evaluation evaluation(@Nullable JsonNode formEntries) {
        return formEntries == null
                ? null
                : new YearView.Evaluation(
                        formEntries.path("achieved").asString(""),
                        formEntries.path("results").asString(""),
                        formEntries.path("lessons").asString(""));
    }

    private static @Nullable JsonNode newest(List<FormEntry> formEntries, String form) {
        return formEntries.stream()
                .filter(it -> it.form().equals(form))
                .reduce((earlier, later) -> later)
                .<JsonNode>map(FormEntry::data)
                .orElse(null);
    }
}
