package org.hito.dashboard.report;

import java.time.LocalDate;
import java.util.List;
import org.hito.council.decision.Decision;
import org.hito.dashboard.cockpit.Cockpit;

/**
 * What the report tells of one initiative.
 *
 * @param decisions of the period
 * @param done the latest of what was done in the period, newest first
 * @param changed whether one of its records is known to differ from the audit log
 */
public record Chapter(Cockpit.Line line, List<Decision> decisions, List<Line> done, boolean changed) {

    /** What was done on a day, in a sentence. */
    public record Line(LocalDate day, String sentence) {}
}
