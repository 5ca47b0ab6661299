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

    /** Leave of the chair to change a condition, whatever is changed about it. */
    Permission asChair(FollowedCondition condition) {
        return worked(
                Permission.granted()
                        .unless(!chairs(condition), () -> new NotAllowed("problem.not-the-chair"))
                        .unless(isRecused(condition), () -> new NotAllowed("problem.recused"))
                        .unless(owns(condition), () -> new NotAllowed("problem.own-condition")),
                condition);
    }

    /** Leave of its owner, or of the chair, to ask something about a condition. */
    Permission asParty(FollowedCondition condition) {
        return worked(
                Permission.granted()
                        .unless(
                                !chairs(condition) && !owns(condition),
                                () -> new NotAllowed("problem.not-asking-for-condition"))
                        .unless(isRecused(condition), () -> new NotAllowed("problem.recused")),
                condition);
    }

    /** Conditions rest while the initiative is on hold, and nothing is asked of one that is settled. */
    private Permission worked(Permission permission, FollowedCondition condition) {
        InitiativeStatus status = condition.initiative() == null ? null : initiatives.get(condition.initiative());
        return permission.unless(status != null && !status.atWork(), () -> new StateMoved("problem.initiative-is." + status))
                .unless(!condition.asked(), () -> new StateMoved("problem.condition-is." + condition.status()));
    }

    private boolean isRecused(FollowedCondition condition) {
        return recused.contains(condition.item());
    }
}
