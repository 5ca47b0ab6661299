package org.hito.dashboard.goal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.dashboard.status.DatedFacts;
import org.hito.dashboard.status.RecordStatus;
import org.hito.dashboard.status.RecordStatuses;
import org.hito.initiative.list.InitiativeList;
import org.hito.operation.goal.Goal;
import org.hito.operation.goal.GoalLinks;
import org.hito.operation.goal.Goals;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Groups the work of initiatives by regional goal, for the pages, the API, the PDF and the workbook. */
@Component
public class GoalReport {

    private final Goals goals;
    private final GoalLinks links;
    private final RecordStatuses statuses;
    private final InitiativeList initiatives;

    GoalReport(Goals goals, GoalLinks links, RecordStatuses statuses, InitiativeList initiatives) {
        this.goals = goals;
        this.links = links;
        this.statuses = statuses;
        this.initiatives = initiatives;
    }

    /** One row for each active goal, and a last one for the work without any. Empty if there are no active goals. */
    public List<GoalProgress> of(List<UUID> ids) {
        return asOf(ids, null);
    }

    /** @param dated see {@link RecordStatuses#in} */
    public List<GoalProgress> asOf(List<UUID> ids, @Nullable DatedFacts dated) {
        List<Goal> active = goals.active();
        return active.isEmpty() ? List.of() : group(active, ids, dated);
    }

    /** The same for all of the user's initiatives. */
    public List<GoalProgress> all() {
        return of(initiatives.reported());
    }

    /** The same for one page of the user's initiatives. */
    public PageOf<GoalProgress> page(@Nullable String after, int limit) {
        return initiatives
                .page(InitiativeList.Filter.ALL, after, limit)
                .map(InitiativeList.Row::id)
                .with(this::of);
    }

    /** One row, for one page of the initiatives that contribute to the goal. The goal may be retired. */
    public PageOf<GoalProgress> page(Goal goal, @Nullable String after, int limit) {
        return links.initiatives(goal, after, limit)
                .with(ids -> group(List.of(goal), ids, null).subList(0, 1));
    }

    private List<GoalProgress> group(List<Goal> shown, List<UUID> ids, @Nullable DatedFacts dated) {
        Map<UUID, List<RecordStatus>> byGoal = new HashMap<>();
        shown.forEach(it -> byGoal.put(it.id(), new ArrayList<>()));
        List<RecordStatus> unlinked = new ArrayList<>();
        for (int from = 0; from < ids.size(); from += PageLimit.MAX) {
            if (from > 0) {
                RequestCache.clear();
            }
            List<RecordStatus> work = statuses.in(ids.subList(from, Math.min(from + PageLimit.MAX, ids.size())), dated);
            Map<UUID, List<Goal>> goalsOf =
                    links.ofEach(work.stream().map(RecordStatus::id).toList());
            for (RecordStatus record : work) {
                List<List<RecordStatus>> groups = goalsOf.getOrDefault(record.id(), List.of()).stream()
                        .map(it -> byGoal.get(it.id()))
                        .filter(Objects::nonNull)
                        .toList();
                groups.forEach(it -> it.add(record));
                if (groups.isEmpty()) {
                    unlinked.add(record);
                }
            }
        }
        return Stream.concat(
                        shown.stream().map(it -> GoalProgress.of(it, byGoal.getOrDefault(it.id(), List.of()))),
                        Stream.of(GoalProgress.of(null, unlinked)))
                .toList();
    }
}
