package org.hito.operation.year.action;

import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;

/** Pairs an action of an annual plan with its operating year, for the commands that work on that action. */
public record PlannedAction(OperatingYear year, YearAction action) {}
