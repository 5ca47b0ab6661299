package org.hito.operation.year;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.YearTold;
import org.hito.operation.plan.YearActions;
import org.hito.results.reading.ReadIndicator;
import org.hito.results.reading.ReadIndicators;
import org.hito.results.reading.Reading;
import org.springframework.stereotype.Component;

/** The running year as other pages name it: how it goes, and who answers for what is still to be done. */
@Component
class ThisYear implements YearTold {

    private final Years years;
    private final YearActions actions;
    private final ReadIndicators indicators;
    private final YearText text;

    ThisYear(Years years, YearActions actions, ReadIndicators indicators, YearText text) {
        this.years = years;
        this.actions = actions;
        this.indicators = indicators;
        this.text = text;
    }

    @Override
    public List<Led> all(UUID initiative) {
        return years.of(initiative).stream()
                .map(it -> new Led(it.number(), YearModel.ID, it.id()))
                .toList();
    }

    @Override
    public List<OwnedAction> toDo(UUID initiative) {
        return years.open(initiative).stream()
                .flatMap(it -> actions.of(it.id()).stream())
                .filter(it -> !it.done())
                .map(it -> new OwnedAction(it.id(), it.name(), it.owner()))
                .toList();
    }

    @Override
    public Optional<String> now(UUID initiative) {
        return years.open(initiative).map(year -> {
            if (year.closing()) {
                return text.say("operation.closing");
            }
            List<ReadIndicator> read = indicators.latest(List.of(initiative)).getOrDefault(initiative, List.of());
            long onCourse = read.stream()
                    .filter(it -> it.reading() == Reading.ON_COURSE)
                    .count();
            return text.say("operation.now", String.valueOf(year.number()), onCourse, read.size());
        });
    }
}
