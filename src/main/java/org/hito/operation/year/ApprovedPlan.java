package org.hito.operation.year;

import java.time.Instant;
import java.util.List;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;

/**
 * A year's plan as the council last approved it, without the changes that were made since.
 *
 * @param goal empty if an imported plan has none
 * @param approvedAt null if it was approved before the year was imported
 */
public record ApprovedPlan(
        int year, String goal, List<YearAction> actions, @Nullable Instant approvedAt, boolean withConditions) {}
