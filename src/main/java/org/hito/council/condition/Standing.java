package org.hito.council.condition;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.rule.WaivedBy;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;

/**
 * What the acting person is to some conditions, read once for all of them.
 *
 * @param chaired bodies that the person chairs today
 * @param recused items from which the person is recused
 * @param deciders who changes conditions, by body
 * @param initiatives where the initiatives of the conditions stand
 */
public record Standing(
        UUID person,
        Set<UUID> chaired,
        Set<UUID> recused,
        Map<UUID, WaivedBy> deciders,
        Map<UUID, InitiativeStatus> initiatives) {

    boolean chairs(FollowedCondition condition) {
        return chaired.contains(condition.body());
    }

    boolean owns(FollowedCondition condition) {
        return condition.owner().equals(person);
    }

    /** The rule of the body leaves conditions to a vote. */
    boolean bodyDecides(FollowedCondition condition) {
        return deciders.get(condition.body()) == WaivedBy.BODY;
    }

    /** The chair may change a condition, unless they are recused from its item or have to meet it themselves. */
    Permission asChair(FollowedCondition condition) {
        return Permission.granted()
                .unless(!chairs(condition), () -> new NotAllowed("problem.not-the-chair"))
                .unless(isRecused(condition), () -> new NotAllowed("problem.recused"))
                .unless(owns(condition), () -> new NotAllowed("problem.own-condition"));
    }

    /** The owner and the chair may ask the body about a condition. */
    Permission asParty(FollowedCondition condition) {
        return Permission.granted()
                .unless(
                        !chairs(condition) && !owns(condition),
                        () -> new NotAllowed("problem.not-asking-for-condition"))
                .unless(isRecused(condition), () -> new NotAllowed("problem.recused"));
    }

    /** The condition is not settled, and its initiative is neither on hold nor ended. */
    Permission whilePending(FollowedCondition condition) {
        InitiativeStatus status = condition.initiative() == null ? null : initiatives.get(condition.initiative());
        return Permission.granted()
                .unless(status != null && !status.atWork(), () -> new StateMoved("problem.initiative-is." + status))
                .unless(!condition.asked(), () -> new StateMoved("problem.condition-is." + condition.status()));
    }

    private boolean isRecused(FollowedCondition condition) {
        return recused.contains(condition.item());
    }
}
