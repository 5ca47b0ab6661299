package org.hito.council.condition;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Drops conditions that are obsolete because their subject was decided again or has ended. */
@Component
public class OvertakeConditions {

    private final ConditionTable table;
    private final ConditionToken token;
    private final ConditionTrail trail;
    private final Clock clock;

    OvertakeConditions(ConditionTable table, ConditionToken token, ConditionTrail trail, Clock clock) {
        this.table = table;
        this.token = token;
        this.trail = trail;
        this.clock = clock;
    }

    /** Drops the lapsed conditions of these matters, because the body has decided again. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void lapsedOf(Collection<UUID> items) {
        table.lockAskedOf(items).stream().filter(it -> it.lapsed() != null).forEach(this::overtake);
    }

    /** Drops all outstanding conditions of these matters, because their subject has ended. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void allOf(Collection<UUID> items) {
        table.lockAskedOf(items).forEach(this::overtake);
    }

    private void overtake(FollowedCondition condition) {
        Instant now = clock.instant();
        table.settle(condition.id(), ConditionStatus.DROPPED, null, null, now);
        trail.overtaken(condition, now);
        token.settled(condition.id());
    }
}
