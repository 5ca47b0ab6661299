package org.hito.operation.year;

import java.util.UUID;
import org.hito.initiative.PendingClosures;
import org.springframework.stereotype.Component;

/** Reports a pending closure when the council has rejected an initiative's annual report. */
@Component
class ClosureByRejectedReport implements PendingClosures {

    private final OperatingYearRepository operatingYearRepository;

    ClosureByRejectedReport(OperatingYearRepository operatingYearRepository) {
        this.operatingYearRepository = operatingYearRepository;
    }

    @Override
    public boolean closureInProgress(UUID initiative) {
        return operatingYearRepository
                .open(initiative)
                .filter(OperatingYear::closing)
                .isPresent();
    }
}
