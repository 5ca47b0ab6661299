package org.hito.assurance.finding;

import java.time.Clock;
import org.hito.assurance.finding.Finding.Act;
import org.hito.assurance.finding.Finding.Step;
import org.hito.platform.CurrentActor;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Adds a step to a finding: its owner answers it, or its author closes or returns it. The process model decides whose turn
 * it is.
 */
@Component
public class SayToFinding {

    private final FindingTable table;
    private final FindingTrail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    SayToFinding(FindingTable table, FindingTrail trail, CurrentActor currentActor, Clock clock) {
        this.table = table;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(Finding finding, Act act, String words) {
        Step step = new Step(act, words.strip(), currentActor.person(), clock.instant());
        table.add(finding, step);
        trail.said(finding, step);
    }
}
