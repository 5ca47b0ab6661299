package org.hito.project.gate.process;

import org.hito.project.register.GateOutcome;

/** What a person can choose at a gate. A correction is stored as a return with a mark. */
enum GateOption {
    GO(GateOutcome.GO),
    HOLD(GateOutcome.HOLD),
    REWORK(GateOutcome.RECYCLE),
    RECYCLE(GateOutcome.RECYCLE),
    KILL(GateOutcome.KILL);

    final GateOutcome outcome;

    GateOption(GateOutcome outcome) {
        this.outcome = outcome;
    }
}
