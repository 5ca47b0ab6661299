package org.hito.project.gate.process;

import org.springframework.stereotype.Component;

/** Handles the director's decision on a project that fails a mandatory criterion. */
@Component
class DecideUnmetHandler extends GateHandler<DecideUnmetForm> {

    DecideUnmetHandler(GateFormSupport formSupport) {
        super(formSupport);
    }
}
