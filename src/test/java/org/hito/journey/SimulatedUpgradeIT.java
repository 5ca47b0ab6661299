package org.hito.journey;

import java.io.IOException;
import java.sql.SQLException;
import org.hito.simulation.Simulation;
import org.hito.simulation.SimulationTestBase;
import org.hito.testing.ApplicationSnapshot;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.OwnContext;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Simulates chambers that start with the data of the last release. */
@DemoTest
@Import(FrozenClock.class)
@OwnContext("upgrades released data at startup")
@AtDepth(Depth.THOROUGH)
class SimulatedUpgradeIT extends SimulationTestBase {

    private @Nullable ApplicationSnapshot upgraded;

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        ReleasedFolder.of(FormatFourteenIT.COMMIT).open(settings, FormatFourteenIT.WRITTEN);
    }

    @Override
    protected Simulation.Start start() {
        return Simulation.Start.UPGRADED;
    }

    @Override
    protected String usualSeeds() {
        return "1";
    }

    @Override
    protected void restore(ApplicationContext context) throws Exception {
        if (upgraded == null) {
            upgraded = new ApplicationSnapshot(context);
        } else {
            upgraded.restore();
        }
    }
}
