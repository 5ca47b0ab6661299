package org.hito.creation.check;

import java.util.List;
import org.hito.council.rule.RuleMessage;
import org.jspecify.annotations.Nullable;

/**
 * What a check finds now.
 *
 * @param inputs the facts that it weighed, for the audit log
 */
record CheckResult(PhaseCheck check, Object inputs, List<Point> points) {

    /**
     * @param subject null for a point that a chamber has added to a decision table
     * @param figures what was counted; empty if the point was not assessed
     */
    record Point(RuleMessage reason, boolean met, @Nullable CheckSubject subject, List<RuleMessage> figures) {

        static Point notAssessed(String point, CheckSubject subject) {
            return new Point(NotAssessedReason.of(point), false, subject, List.of());
        }
    }
}
