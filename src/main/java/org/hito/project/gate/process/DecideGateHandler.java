package org.hito.project.gate.process;

import org.springframework.stereotype.Component;

/** Handles the director's decision at a gate. */
@Component
class DecideGateHandler extends GateHandler<DecideGateForm> {

    DecideGateHandler(GateFormSupport formSupport) {
        super(formSupport);
    }
}
