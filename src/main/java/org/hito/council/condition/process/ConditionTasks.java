package org.hito.council.condition.process;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.TrackedCondition;
import org.hito.council.round.RoundAccess;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.springframework.stereotype.Component;

/**
 * Defines who may do the tasks for a condition of a council's approval: the person responsible submits evidence, and
 * the council's chair or the initiative's secretary verifies it.
 */
@Component
class ConditionTasks implements TaskScopes {

    private final ConditionList conditions;
    private final Bodies bodies;
    private final CommunityCalendar calendar;
    private final RoundAccess access;

    ConditionTasks(ConditionList conditions, Bodies bodies, CommunityCalendar calendar, RoundAccess access) {
        this.access = access;
        this.conditions = conditions;
        this.bodies = bodies;
        this.calendar = calendar;
    }

    @Override
    public Set<String> processes() {
        return Set.of("condition-follow-up");
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        TrackedCondition condition = conditions.ofTask(UUID.fromString(businessKey));
        UUID initiative = condition.initiative();
        Map<String, UUID> holders = new HashMap<>();
        holders.put("owner", condition.owner());
        // A chair who is recused from the matter does not verify its conditions, provided that another person can.
        holders.put("chair", initiative != null && chairIsRecused(condition) ? initiative : condition.body());
        // Without an initiative there is no secretary, so only the chair verifies.
        holders.put("secretary", initiative == null ? condition.body() : initiative);
        return new TaskScope(initiative, null, calendar.endOf(condition.due()), holders);
    }

    private boolean chairIsRecused(TrackedCondition condition) {
        return bodies.seats(condition.body()).stream()
                .filter(seat -> seat.position() == Position.CHAIR)
                .flatMap(seat -> Optional.ofNullable(seat.holder()).stream())
                .anyMatch(chair -> access.isRecused(chair, condition.item()));
    }
}
