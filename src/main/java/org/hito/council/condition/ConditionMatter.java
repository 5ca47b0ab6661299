package org.hito.council.condition;

import java.time.LocalDate;
import org.hito.council.item.MatterType;
import org.hito.council.round.ConditionStatus;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.RoundClosed;
import org.springframework.stereotype.Component;

/**
 * Waives or extends a condition of an approval when the council votes in favour of a request to do so. Does nothing for
 * any other outcome, or if the condition has ended in the meantime.
 */
@Component
class ConditionMatter implements MatterHandler {

    private final ConditionTable table;
    private final ConditionMotions motions;
    private final ConditionProcess process;
    private final ConditionAuditWriter auditLog;
    private final ConditionDates dates;
    private final LapseCleanup lapseCleanup;

    ConditionMatter(
            ConditionTable table,
            ConditionMotions motions,
            ConditionProcess process,
            ConditionAuditWriter auditLog,
            ConditionDates dates,
            LapseCleanup lapseCleanup) {
        this.table = table;
        this.motions = motions;
        this.process = process;
        this.auditLog = auditLog;
        this.dates = dates;
        this.lapseCleanup = lapseCleanup;
    }

    @Override
    public MatterType type() {
        return MatterType.CONDITION;
    }

    @Override
    public void decided(RoundClosed event) {
        motions.settle(event.item().id(), event.at());
        if (event.outcome().approves()) {
            motions.find(event.item().id()).ifPresent(motion -> applyMotion(motion, event));
        }
    }

    private void applyMotion(ConditionMotions.Motion motion, RoundClosed event) {
        TrackedCondition condition = table.lock(motion.condition());
        LocalDate until = motion.until();
        if (!condition.asked()) {
            return;
        }
        if (until == null) {
            table.settle(condition.id(), ConditionStatus.WAIVED, null, motion.grounds(), event.at());
            auditLog.waivedByBody(condition, event.round(), motion.grounds(), event.at());
            lapseCleanup.clear(condition);
            process.settled(condition.id());
        } else if (dates.extendsDeadline(condition, until)) {
            table.extended(condition.id(), motion.grounds(), until);
            table.revived(condition.id());
            auditLog.extendedByBody(condition, event.round(), motion.grounds(), until);
            lapseCleanup.clear(condition);
            process.dueMoved(condition.id(), until);
        }
    }
}
