package org.hito.initiative.schedule;

import java.time.LocalDate;
import java.util.Optional;
import org.hito.initiative.Initiative;

/** Forecasts the date of an initiative's next milestone, for comparison with the plan. Implemented by the forecasting module. */
public interface ExpectedMilestoneDate {

    /** The expected date of the current phase's milestone. Empty if no phase is running or there is no forecast. */
    Optional<LocalDate> of(Initiative initiative);
}
