package org.hito.project.gate.process;

import org.springframework.stereotype.Component;

/** Handles the task that decides on a project that fails a mandatory criterion at the end of a stage. */
@Component
class DecideUnmetHandler extends GateHandler<DecideUnmetForm> {

    DecideUnmetHandler(GateFormSupport formSupport) {
        super(formSupport);
    }
}
