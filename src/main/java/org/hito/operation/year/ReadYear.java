package org.hito.operation.year;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.initiative.TeamAccess;
import org.hito.operation.plan.YearActions;
import org.hito.platform.CommunityCalendar;
import org.hito.results.comparison.CompareFirms;
import org.hito.results.comparison.ComparisonWords;
import org.hito.results.design.EvaluationDesigns;
import org.hito.workflow.task.DoneStep;
import org.hito.workflow.task.FormEntries;
import org.hito.workflow.task.FormEntry;
import org.hito.workflow.task.StepAnswers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Assembles the view of a year from its plan, submitted forms and measurements, for anyone who sees the initiative. */
@Component
public class ReadYear {

    private final YearActions actions;
    private final FormEntries entries;
    private final EvaluationDesigns designs;
    private final CompareFirms compare;
    private final ComparisonWords words;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final TeamAccess team;
    private final StepAnswers answers;

    ReadYear(
            YearActions actions,
            FormEntries entries,
            EvaluationDesigns designs,
            CompareFirms compare,
            ComparisonWords words,
            CommunityCalendar calendar,
            Clock clock,
            TeamAccess team,
            StepAnswers answers) {
        this.actions = actions;
        this.entries = entries;
        this.designs = designs;
        this.compare = compare;
        this.words = words;
        this.calendar = calendar;
        this.clock = clock;
        this.team = team;
        this.answers = answers;
    }

    public YearView of(Year year) {
        List<FormEntry> told = entries.about(year.id().toString());
        // A year that is still under way has a report only if it was recalled.
        JsonNode report = year.status() == YearStatus.APPROVED ? null : newest(told, "report-year");
        YearView.Evaluation evaluation = evaluation(newest(told, "evaluate-year"));
        return new YearView(
                year.number(),
                year.goal(),
                actions.of(year.id()),
                quarters(year, told),
                factors(newest(told, "review-factors")),
                evaluation,
                report == null ? null : report.path("summary").asString(),
                designed(year),
                evaluation == null ? null : compared(year),
                end(year, told),
                ownSteps(year, told));
    }

    /** The year as it is submitted to a council. */
    YearView toSubmit(Year year) {
        return of(year).withSteps(answers.about(year.id().toString()));
    }

    /** Councils read these steps only once they are submitted. */
    private List<DoneStep> ownSteps(Year year, List<FormEntry> entries) {
        return entries.stream().anyMatch(FormEntry::isOwnStep) && team.readsConfidential(year.initiative())
                ? answers.own(entries)
                : List.of();
    }

    /** The year's rating of each factor, in order. Empty if they were not rated. */
    public List<YearView.Rated> factors(Year year) {
        return factors(newest(entries.about(year.id().toString()), "review-factors"));
    }

    /** The open items name debts of firms and unsubmitted projects, so only the team and auditors get them. */
    private YearView.@Nullable End end(Year year, List<FormEntry> told) {
        return told.stream()
                .filter(it -> it.form().equals("close-in-order"))
                .findFirst()
                .map(it -> new YearView.End(
                        calendar.dayOf(it.at()),
                        it.data().path("farewell").asString(""),
                        Stream.of("money", "matters")
                                .filter(list -> team.readsConfidential(year.initiative()))
                                .flatMap(list -> it.data().path(list).valueStream())
                                .map(row -> new YearView.SettledMatter(
                                        row.path("matter").asString(""),
                                        row.path("fate").asString(""),
                                        row.path("keeper").asString("")))
                                .toList()))
                .orElse(null);
    }

    /** The evaluation design as of the year's closure. */
    private YearView.@Nullable Designed designed(Year year) {
        return designs.at(year.initiative(), year.closedAt() == null ? clock.instant() : year.closedAt())
                .map(it -> new YearView.Designed(it.own(), it.cluster()))
                .orElse(null);
    }

    private List<YearView.Compared> compared(Year year) {
        return compare.of(year.initiative(), year.number()).stream()
                .map(it -> new YearView.Compared(it.name(), words.said(it), words.trust(it)))
                .toList();
    }

    private List<YearView.Quarter> quarters(Year year, List<FormEntry> told) {
        List<YearView.Quarter> quarters = new ArrayList<>();
        told.stream()
                .filter(it -> it.form().equals("report-quarter"))
                .forEach(it -> quarters.add(new YearView.Quarter(
                        year.period(quarters.size()).number(),
                        year.periods(),
                        it.data().path("summary").asString(""),
                        calendar.dayOf(it.at()))));
        return quarters;
    }

    /** The form has one row per factor, in order. */
    private static List<YearView.Rated> factors(@Nullable JsonNode review) {
        List<YearView.Rated> rated = new ArrayList<>();
        if (review != null) {
            for (JsonNode row : review.path("factors")) {
                rated.add(new YearView.Rated(
                        Factor.values()[rated.size()],
                        row.path("rating").asString(""),
                        row.path("evidence").asString("")));
            }
        }
        return rated;
    }

    private static YearView.@Nullable Evaluation evaluation(@Nullable JsonNode told) {
        return told == null
                ? null
                : new YearView.Evaluation(
                        told.path("achieved").asString(""),
                        told.path("results").asString(""),
                        told.path("lessons").asString(""));
    }

    private static @Nullable JsonNode newest(List<FormEntry> told, String form) {
        return told.stream()
                .filter(it -> it.form().equals(form))
                .reduce((earlier, later) -> later)
                .<JsonNode>map(FormEntry::data)
                .orElse(null);
    }
}
