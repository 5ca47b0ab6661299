package org.hito.project.gate.process;

import org.springframework.stereotype.Component;

/** Handles the task that decides whether a project that meets its mandatory criteria passes to the next stage. */
@Component
class DecideGateHandler extends GateHandler<DecideGateForm> {

    DecideGateHandler(GateFormSupport formSupport) {
        super(formSupport);
    }
}
