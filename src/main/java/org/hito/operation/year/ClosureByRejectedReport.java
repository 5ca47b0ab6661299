package org.hito.operation.year;

import java.util.UUID;
import org.hito.initiative.PendingClosures;
import org.springframework.stereotype.Component;

/** Lets other modules know that an initiative is being closed because the council has rejected its annual report. */
@Component
class ClosureByRejectedReport implements PendingClosures {

    private final OperatingYearRepository operatingYearRepository;

    ClosureByRejectedReport(OperatingYearRepository operatingYearRepository) {
        this.operatingYearRepository = operatingYearRepository;
    }

    @Override
    public boolean closureInProgress(UUID initiative) {
        return operatingYearRepository.open(initiative).stream().anyMatch(OperatingYear::closing);
    }
}
