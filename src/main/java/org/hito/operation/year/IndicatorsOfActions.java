package org.hito.operation.year;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.results.reading.PlannedIndicators;
import org.springframework.stereotype.Component;

/** Lists the indicators that the actions in an initiative's current annual plan refer to. */
@Component
class IndicatorsOfActions implements PlannedIndicators {

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;

    IndicatorsOfActions(OperatingYearRepository operatingYearRepository, YearActions actions) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
    }

    @Override
    public List<String> of(UUID initiative) {
        return operatingYearRepository.open(initiative).stream()
                .flatMap(it -> actions.of(it.id()).stream())
                .map(YearAction::indicator)
                .filter(Objects::nonNull)
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList();
    }
}
