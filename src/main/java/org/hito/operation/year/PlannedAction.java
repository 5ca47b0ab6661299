package org.hito.operation.year;

import org.hito.operation.plan.YearAction;

/** Pairs an action of an annual plan with its operating year, for the commands that work on that action. */
public record PlannedAction(OperatingYear year, YearAction action) {}
