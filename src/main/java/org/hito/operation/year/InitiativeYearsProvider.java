package org.hito.operation.year;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.lookup.InitiativeYears;
import org.hito.operation.plan.YearActions;
import org.springframework.stereotype.Component;

/** Gives other modules an initiative's operating years, and the unfinished actions of its current annual plan. */
@Component
class InitiativeYearsProvider implements InitiativeYears {

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;

    InitiativeYearsProvider(OperatingYearRepository operatingYearRepository, YearActions actions) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
    }

    @Override
    public List<YearProcess> all(UUID initiative) {
        return operatingYearRepository.of(initiative).stream()
                .map(it -> new YearProcess(it.number(), YearModel.ID, it.id()))
                .toList();
    }

    @Override
    public List<OwnedAction> toDo(UUID initiative) {
        return operatingYearRepository.open(initiative).stream()
                .flatMap(it -> actions.of(it.id()).stream())
                .filter(it -> !it.done())
                .map(it -> new OwnedAction(it.id(), it.name(), it.owner()))
                .toList();
    }
}
