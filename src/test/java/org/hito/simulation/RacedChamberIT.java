package org.hito.simulation;

import org.hito.notification.MailTest;
import org.hito.testing.AtDepth;
import org.hito.testing.ClassIsolation;
import org.hito.testing.Depth;
import org.springframework.context.ApplicationContext;

/** Simulates chambers in which people also act at the same moment. */
@MailTest
@AtDepth(Depth.CI)
class RacedChamberIT extends SimulationTestBase {

    @Override
    protected Simulation.Start start() {
        return Simulation.Start.EMPTY;
    }

    @Override
    protected String usualSeeds() {
        return Depth.of("1", "1-4");
    }

    @Override
    protected int pairsPerTurn() {
        return 8;
    }

    @Override
    protected void restore(ApplicationContext context) throws Exception {
        ClassIsolation.restore(context);
    }
}
