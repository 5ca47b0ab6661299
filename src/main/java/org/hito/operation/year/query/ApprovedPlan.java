package org.hito.operation.year.query;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.operation.plan.ActionStatus;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;

/**
 * A year's plan as the council last approved it, without the changes that were made since.
 *
 * @param goal empty if an imported plan has none
 * @param approvedAt null if it was approved before the year was imported
 * @param progress today's status of each action that has not been dropped, by its id
 */
public record ApprovedPlan(
        int year,
        String goal,
        List<YearAction> actions,
        Map<UUID, ActionStatus> progress,
        @Nullable Instant approvedAt,
        boolean withConditions) {}
