package org.hito.council.condition;

import java.time.LocalDate;
import org.hito.council.item.ItemKind;
import org.hito.council.round.RoundClosed;
import org.hito.council.rule.Outcome;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Waives or extends a condition when its body approves the motion to do so. Does nothing for any other outcome, or if the
 * condition has ended in the meantime.
 */
@Component
public class MotionDecided {

    private final ConditionTable table;
    private final ConditionMotions motions;
    private final ConditionToken token;
    private final ConditionTrail trail;
    private final ConditionDates dates;
    private final Lateness lateness;

    MotionDecided(
            ConditionTable table,
            ConditionMotions motions,
            ConditionToken token,
            ConditionTrail trail,
            ConditionDates dates,
            Lateness lateness) {
        this.table = table;
        this.motions = motions;
        this.token = token;
        this.trail = trail;
        this.dates = dates;
        this.lateness = lateness;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        if (event.kind() == ItemKind.CONDITION) {
            motions.find(event.item()).ifPresent(motion -> {
                motions.settle(event.item(), event.at());
                if (event.outcome() == Outcome.APPROVED || event.outcome() == Outcome.APPROVED_WITH_CONDITIONS) {
                    carry(motion, event);
                }
            });
        }
    }

    private void carry(ConditionMotions.Motion motion, RoundClosed event) {
        FollowedCondition condition = table.lock(motion.condition());
        LocalDate until = motion.until();
        if (!condition.asked()) {
            return;
        }
        if (until == null) {
            table.settle(condition.id(), ConditionStatus.WAIVED, null, motion.grounds(), event.at());
            trail.waivedByBody(condition, event.round(), motion.grounds(), event.at());
            lateness.over(condition);
            token.settled(condition.id());
        } else if (dates.moreTime(condition, until)) {
            table.extended(condition.id(), motion.grounds(), until);
            table.revived(condition.id());
            trail.extendedByBody(condition, event.round(), motion.grounds(), until);
            lateness.over(condition);
            token.dueMoved(condition.id(), until);
        }
    }
}
