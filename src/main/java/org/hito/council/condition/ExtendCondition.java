package org.hito.council.condition;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The chair gives more time for a condition; a second time where the rule leaves that to the chair. */
@Component
public class ExtendCondition {

    private final ConditionTable table;
    private final ConditionAccess access;
    private final ConditionToken token;
    private final ConditionTrail trail;

    ExtendCondition(ConditionTable table, ConditionAccess access, ConditionToken token, ConditionTrail trail) {
        this.table = table;
        this.access = access;
        this.token = token;
        this.trail = trail;
    }

    public Permission permission(FollowedCondition condition, Standing standing) {
        return standing.asChair(condition)
                .unless(condition.lapsed() != null, () -> new StateMoved("problem.condition-is.LAPSED"))
                .unless(
                        condition.extensions() > 0 && standing.bodyDecides(condition),
                        () -> new NotAllowed("problem.body-extends"));
    }

    @Transactional
    public void execute(UUID id, LocalDate until, String grounds) {
        FollowedCondition condition = table.lock(id);
        access.mustSee(condition);
        permission(condition, access.standing(List.of(condition)))
                .unless(!until.isAfter(condition.due()), () -> StateMoved.slip("problem.not-an-extension"))
                .require();
        table.extended(id, grounds, until);
        table.extendedByChair(id);
        trail.extended(condition, grounds, until);
        token.dueMoved(id, until);
    }
}
