package org.hito.council.condition;

import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Puts conditions back in force when the project that they were set for is reopened. */
@Component
public class ReinstateConditions {

    private final ConditionTable table;
    private final ConditionToken token;
    private final ConditionTrail trail;
    private final Initiatives initiatives;

    ReinstateConditions(ConditionTable table, ConditionToken token, ConditionTrail trail, Initiatives initiatives) {
        this.table = table;
        this.token = token;
        this.trail = trail;
        this.initiatives = initiatives;
    }

    /** Each condition keeps its due date, and one that had lapsed is lapsed again. The current director becomes its owner. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void droppedSince(Collection<UUID> items, Instant since) {
        for (FollowedCondition condition : table.lockDropped(items, since)) {
            table.reinstate(condition.id());
            trail.reinstated(condition);
            UUID director = initiatives
                    .get(Objects.requireNonNull(condition.initiative()))
                    .directing();
            if (!director.equals(condition.owner())) {
                table.owned(condition.id(), director);
                trail.handedOn(condition, director);
            }
            token.begin(condition.id(), condition.initiative());
        }
    }
}
