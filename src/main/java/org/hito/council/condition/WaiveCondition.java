package org.hito.council.condition;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The chair no longer asks for a condition, where the rule leaves that to the chair. */
@Component
public class WaiveCondition {

    private final ConditionTable table;
    private final ConditionAccess access;
    private final ConditionToken token;
    private final ConditionTrail trail;
    private final Lateness lateness;
    private final CurrentActor currentActor;
    private final Clock clock;

    WaiveCondition(
            ConditionTable table,
            ConditionAccess access,
            ConditionToken token,
            ConditionTrail trail,
            Lateness lateness,
            CurrentActor currentActor,
            Clock clock) {
        this.table = table;
        this.access = access;
        this.token = token;
        this.trail = trail;
        this.lateness = lateness;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    public Permission permission(FollowedCondition condition, Standing standing) {
        return standing.asChair(condition)
                .unless(standing.bodyDecides(condition), () -> new NotAllowed("problem.body-waives"));
    }

    @Transactional
    public void execute(UUID id, String grounds) {
        FollowedCondition condition = table.lock(id);
        access.mustSee(condition);
        permission(condition, access.standing(List.of(condition))).require();
        Instant now = clock.instant();
        table.settle(id, ConditionStatus.WAIVED, currentActor.person(), grounds, now);
        trail.waived(condition, grounds, now);
        lateness.over(condition);
        token.settled(id);
    }
}
