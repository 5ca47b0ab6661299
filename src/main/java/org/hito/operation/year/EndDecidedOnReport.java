package org.hito.operation.year;

import java.util.UUID;
import org.hito.initiative.PendingClosures;
import org.springframework.stereotype.Component;

/** Reports a pending closure when the council has rejected an initiative's annual report. */
@Component
class EndDecidedOnReport implements PendingClosures {

    private final Years years;

    EndDecidedOnReport(Years years) {
        this.years = years;
    }

    @Override
    public boolean of(UUID initiative) {
        return years.open(initiative).filter(Year::closing).isPresent();
    }
}
