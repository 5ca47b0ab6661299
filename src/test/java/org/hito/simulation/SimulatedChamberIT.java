package org.hito.simulation;

import org.hito.notification.MailTest;
import org.hito.testing.AtDepth;
import org.hito.testing.ClassIsolation;
import org.hito.testing.Depth;
import org.springframework.context.ApplicationContext;

/** Simulates chambers that start with an empty installation. */
@MailTest
@AtDepth(Depth.CI)
class SimulatedChamberIT extends SimulationTestBase {

    @Override
    protected Simulation.Start start() {
        return Simulation.Start.EMPTY;
    }

    @Override
    protected String usualSeeds() {
        return Depth.of("1-3", "1-12");
    }

    @Override
    protected void restore(ApplicationContext context) throws Exception {
        ClassIsolation.restore(context);
    }
}
