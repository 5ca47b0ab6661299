package org.hito.council.condition;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.rule.WaivedBy;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;

/**
 * The current user's permissions on some conditions of council approvals, loaded once for all of them.
 *
 * @param chaired bodies that the user chairs today
 * @param recused matters from which the user is recused
 * @param deciders who may waive or extend conditions, by body
 * @param initiatives the status of each condition's initiative
 */
public record ConditionPermissions(
        UUID person,
        Set<UUID> chaired,
        Set<UUID> recused,
        Map<UUID, WaivedBy> deciders,
        Map<UUID, InitiativeStatus> initiatives) {

    boolean chairs(TrackedCondition condition) {
        return chaired.contains(condition.body());
    }

    boolean owns(TrackedCondition condition) {
        return condition.owner().equals(person);
    }

    /** Whether the body's rule requires a vote to change a condition. */
    boolean bodyDecides(TrackedCondition condition) {
        return deciders.get(condition.body()) == WaivedBy.BODY;
    }

    /** The chair may change a condition, unless they are recused from its matter or own the condition. */
    Permission asChair(TrackedCondition condition) {
        return Permission.granted()
                .unless(!chairs(condition), () -> new NotAllowed("problem.not-the-chair"))
                .unless(isRecused(condition), () -> new NotAllowed("problem.recused"))
                .unless(owns(condition), () -> new NotAllowed("problem.own-condition"));
    }

    /** The owner and the chair may ask the body about a condition. */
    Permission asParty(TrackedCondition condition) {
        return Permission.granted()
                .unless(
                        !chairs(condition) && !owns(condition),
                        () -> new NotAllowed("problem.not-asking-for-condition"))
                .unless(isRecused(condition), () -> new NotAllowed("problem.recused"));
    }

    /** The condition is not settled, and its initiative is neither on hold nor ended. */
    Permission whilePending(TrackedCondition condition) {
        InitiativeStatus status = condition.initiative() == null ? null : initiatives.get(condition.initiative());
        return Permission.granted()
                .unless(
                        status != null && !status.isActive(),
                        () -> new StateConflict("problem.initiative-is." + status))
                .unless(!condition.asked(), () -> new StateConflict("problem.condition-is." + condition.status()));
    }

    private boolean isRecused(TrackedCondition condition) {
        return recused.contains(condition.item());
    }
}
