package org.hito.publication.document;

import static org.hito.publication.document.AllowedAnswers.PLAN_ACTIONS;
import static org.hito.publication.document.AllowedAnswers.SCHEDULE_ACTIVITIES;
import static org.hito.publication.document.AllowedAnswers.SECURE_RESOURCES;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.operation.year.query.ApprovedPlan;
import org.hito.platform.print.Block;

/** The actions, their schedule and indicators, and the total resources. An approved annual plan replaces the plan of the phases. */
record PlanChapter(ClusterFacts facts, DocumentText text) {

    /** The peso of the annual plan's form. */
    private static final String PLAN_CURRENCY = "COP";

    private record Plan(String title, String goal, List<PlanAction> actions, Approval approval) {}

    Chapter chapter() {
        Plan plan = plan();
        List<PlanAction> actions = plan.actions();
        boolean hasTargets = actions.stream().anyMatch(it -> !it.target().isEmpty());
        boolean running = facts.plan() != null && !actions.isEmpty();
        return Chapter.of(
                "plan",
                new Section("actions", plan.title(), plan.approval())
                        .quote(plan.goal())
                        .add(new TableBuilder<>(text, actions)
                                .column("action", 37, PlanAction::name)
                                .column("deliverable", 29, PlanAction::deliverable)
                                .column("period", 21, it -> it.period(text))
                                .column("state", 13, PlanAction::status)
                                .detail("indicator", it -> hasTargets ? "" : it.indicator())
                                .build())
                        .note(running ? text.get("actions.on", text.day(facts.today())) : ""),
                Section.of(text, "schedule", plan.approval()).add(new ScheduleChart(text).pictures(actions)),
                Section.of(text, "indicators", plan.approval()).add(hasTargets ? indicators(actions) : List.of()),
                new ResultsSection(facts, text).section(),
                resources());
    }

    /** The totals of all pledges. Before the resources of phase III there are none, because those of phase I are only intentions. */
    List<Block.Figure> pledged() {
        if (!facts.steps().containsKey(SECURE_RESOURCES) && !facts.initiative().hasOperated()) {
            return List.of();
        }
        return facts.pledged().stream()
                .flatMap(it -> Stream.ofNullable(it.amount())
                        .map(amount -> text.money(
                                amount, it.currency(), text.get("figure.pledged", String.valueOf(it.since())))))
                .toList();
    }

    private Plan plan() {
        ApprovedPlan year = facts.plan();
        if (year != null) {
            return new Plan(
                    text.get("actions.year", String.valueOf(year.year())),
                    year.goal(),
                    year.actions().stream()
                            .map(it -> PlanAction.of(it, year.progress().get(it.id()), text))
                            .toList(),
                    facts.planApproval());
        }
        Answers schedule = facts.of(SCHEDULE_ACTIVITIES);
        return schedule.rows("activities").isEmpty()
                ? plan(facts.of(PLAN_ACTIONS), "actions", "action")
                : plan(schedule, "activities", "activity");
    }

    private Plan plan(Answers answers, String list, String name) {
        List<PlanAction> actions = answers.rows(list).stream()
                .map(it -> PlanAction.of(it, name, text))
                .toList();
        return new Plan(text.get("actions"), "", actions, answers.approval());
    }

    private List<Block> indicators(List<PlanAction> actions) {
        return new TableBuilder<>(
                        text,
                        actions.stream().filter(it -> !it.indicator().isEmpty()).toList())
                .column("indicator", 32, PlanAction::indicator)
                .column("action", 36, PlanAction::name)
                .numbers("baseline", 16, it -> Optional.of(it.baseline()))
                .numbers("target", 16, it -> Optional.of(it.target()))
                .build();
    }

    private Section resources() {
        Answers answers = facts.of(SECURE_RESOURCES);
        ApprovedPlan year = facts.plan();
        List<Block.Figure> figures = new ArrayList<>();
        if (year == null) {
            answers.number("yearlyBudget")
                    .ifPresent(it -> figures.add(
                            text.money(it, answers.currency("yearlyBudget"), text.get("figure.yearlyBudget"))));
        } else {
            year.actions().stream()
                    .flatMap(it -> Stream.ofNullable(it.money()))
                    .reduce(BigDecimal::add)
                    .filter(it -> it.signum() > 0)
                    .ifPresent(it -> figures.add(
                            text.money(it, PLAN_CURRENCY, text.get("figure.budget", String.valueOf(year.year())))));
        }
        List<Block.Figure> pledged = pledged();
        figures.addAll(pledged);
        return Section.of(text, "resources", year == null ? answers.approval() : facts.planApproval())
                .figures(figures)
                .note(pledged.isEmpty() ? "" : text.get("resources.on", text.day(facts.today())) + limitation());
    }

    /** If a currency has no total, nobody must take the others for everything. */
    private String limitation() {
        List<String> shown = facts.pledged().stream()
                .filter(it -> it.amount() != null)
                .map(it -> text.currency(it.currency()))
                .toList();
        return shown.size() == facts.pledged().size() ? "" : " " + text.get("resources.only", text.list(shown));
    }
}
