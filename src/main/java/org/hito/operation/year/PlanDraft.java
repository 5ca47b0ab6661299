package org.hito.operation.year;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.operation.plan.PlanCarryOver;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.WorkingDays;
import org.hito.workflow.task.FormEntries;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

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

    public List<YearAction> of(UUID id) {
        OperatingYear operatingYear = operatingYearRepository.get(id);
        if (operatingYear.goal() != null) {
            return actions.of(id);
        }
        List<YearAction> draft = operatingYearRepository
                .before(operatingYear)
                .map(before -> carriedOver(operatingYear, before))
                .orElseGet(() -> scheduled(operatingYear));
        return PlanCarryOver.within(draft, operatingYear.first(), operatingYear.last(), workingDays);
    }

    private List<YearAction> carriedOver(OperatingYear operatingYear, OperatingYear before) {
        List<YearAction> draft = new ArrayList<>(
                PlanCarryOver.of(spending.of(before, actions.of(before.id()), communityCalendar.today(), true)));
        String director = people.find(
                        initiatives.get(operatingYear.initiative()).director())
                .map(PersonView::displayName)
                .orElse("");
        read.factors(before).stream().filter(YearView.FactorRating::weak).forEach(it -> {
            String factor = text.say("operation.factor." + it.factor());
            draft.add(YearAction.planned(
                    StrategicAxis.LEADERSHIP_STRATEGY,
                    text.say("operation.weak.action", factor),
                    text.say("operation.weak.deliverable"),
                    director,
                    operatingYear.first(),
                    operatingYear.last(),
                    false,
                    null,
                    null));
        });
        return draft;
    }

    private List<YearAction> scheduled(OperatingYear operatingYear) {
        Map<String, StrategicAxis> axes = new HashMap<>();
        entries.newest(operatingYear.initiative(), "prioritise-activities").ifPresent(entry -> entry.data()
                .path("priorities")
                .forEach(it -> axes.put(word(it, "activity"), StrategicAxis.valueOf(word(it, "axis")))));
        List<YearAction> draft = new ArrayList<>();
        entries.newest(operatingYear.initiative(), "schedule-activities").ifPresent(entry -> entry.data()
                .path("activities")
                .forEach(it -> draft.add(YearAction.planned(
                                axes.getOrDefault(word(it, "activity"), StrategicAxis.LEADERSHIP_STRATEGY),
                                word(it, "activity"),
                                word(it, "deliverable"),
                                word(it, "owner"),
                                LocalDate.parse(word(it, "start")),
                                LocalDate.parse(word(it, "end")),
                                false,
                                null,
                                word(it, "indicator"))
                        .startingFrom(
                                it.path("baseline").isNumber()
                                        ? it.path("baseline").decimalValue()
                                        : null))));
        return draft;
    }

    private static String word(JsonNode row, String key) {
        return row.path(key).asString("");
    }
}
