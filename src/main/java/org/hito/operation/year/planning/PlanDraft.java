package org.hito.operation.year.planning;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.operation.plan.PlanCarryOver;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.SustainabilityFactor;
import org.hito.operation.year.budget.ActionSpending;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ReadYear;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Prefills an initiative's annual plan. A plan that the council sent back starts from its last version, and the first
 * plan from the schedule drawn up when the initiative was created. Later plans start with the unfinished actions and
 * one action for each {@link SustainabilityFactor} that was rated as weak.
 */
@Component
public class PlanDraft {

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final ReadYear read;
    private final FormEntries entries;
    private final Initiatives initiatives;
    private final People people;
    private final YearSubmissionTexts text;
    private final WorkingDays workingDays;
    private final ActionSpending spending;
    private final CommunityCalendar communityCalendar;

    PlanDraft(
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            ReadYear read,
            FormEntries entries,
            Initiatives initiatives,
            People people,
            YearSubmissionTexts text,
            WorkingDays workingDays,
            ActionSpending spending,
            CommunityCalendar communityCalendar) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.read = read;
        this.entries = entries;
        this.initiatives = initiatives;
        this.people = people;
        this.text = text;
        this.workingDays = workingDays;
        this.spending = spending;
        this.communityCalendar = communityCalendar;
    }

    /** @param withoutAxis the ids of the actions whose axis is not known, so that the form asks for it */
    public record Proposal(List<YearAction> actions, Set<UUID> withoutAxis) {}

    public Proposal of(UUID id) {
        OperatingYear operatingYear = operatingYearRepository.get(id);
        if (operatingYear.goal() != null) {
            return new Proposal(actions.of(id), Set.of());
        }
        Set<UUID> withoutAxis = new HashSet<>();
        List<YearAction> draft = operatingYearRepository
                .before(operatingYear)
                .map(before -> carriedOver(operatingYear, before))
                .orElseGet(() -> scheduled(operatingYear.initiative(), withoutAxis));
        return new Proposal(
                PlanCarryOver.within(draft, operatingYear.first(), operatingYear.last(), workingDays), withoutAxis);
    }

    private List<YearAction> carriedOver(OperatingYear operatingYear, OperatingYear before) {
        List<YearAction> draft = new ArrayList<>(
                PlanCarryOver.of(spending.of(before, actions.of(before.id()), communityCalendar.today(), true)));
        String director = people.find(
                        initiatives.get(operatingYear.initiative()).director())
                .map(PersonView::displayName)
                .orElse("");
        read.factors(before).stream().filter(YearView.FactorRating::weak).forEach(it -> {
            String factor = text.message("operation.factor." + it.factor());
            draft.add(YearAction.planned(
                    StrategicAxis.LEADERSHIP_STRATEGY,
                    text.message("operation.weak.action", factor),
                    text.message("operation.weak.deliverable"),
                    director,
                    operatingYear.first(),
                    operatingYear.last(),
                    false,
                    null,
                    null));
        });
        return draft;
    }

    /** @param withoutAxis receives the actions that have the first axis only because none was found */
    private List<YearAction> scheduled(UUID initiative, Set<UUID> withoutAxis) {
        ScheduledAxes axes =
                new ScheduledAxes(answers(initiative, "prioritise-activities"), answers(initiative, "plan-actions"));
        List<YearAction> draft = new ArrayList<>();
        for (JsonNode row : answers(initiative, "schedule-activities").path("activities")) {
            Optional<StrategicAxis> axis = axes.of(row);
            YearAction action = YearAction.planned(
                            axis.orElse(StrategicAxis.LEADERSHIP_STRATEGY),
                            word(row, "activity"),
                            word(row, "deliverable"),
                            word(row, "owner"),
                            LocalDate.parse(word(row, "start")),
                            LocalDate.parse(word(row, "end")),
                            false,
                            null,
                            word(row, "indicator"))
                    .startingFrom(
                            row.path("baseline").isNumber()
                                    ? row.path("baseline").decimalValue()
                                    : null);
            draft.add(action);
            if (axis.isEmpty()) {
                withoutAxis.add(action.id());
            }
        }
        return draft;
    }

    private JsonNode answers(UUID initiative, String form) {
        return entries.givenWithRowIds(initiative, form).orElseGet(JsonNodeFactory.instance::objectNode);
    }

    private static String word(JsonNode row, String key) {
        return row.path(key).asString("");
    }
}
