package org.hito.operation.year.report;

import java.util.UUID;
import org.hito.initiative.closure.PendingClosures;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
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
