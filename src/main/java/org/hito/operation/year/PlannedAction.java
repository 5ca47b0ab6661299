package org.hito.operation.year;

import org.hito.operation.plan.YearAction;

/** An action in a year's plan, as the subject of commands. */
public record PlannedAction(OperatingYear year, YearAction action) {}
