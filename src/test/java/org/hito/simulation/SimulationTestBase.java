package org.hito.simulation;

import java.util.stream.LongStream;
import org.hito.platform.MovableClock;
import org.hito.testing.Depth;
import org.hito.testing.ReversedListeners;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/**
 * The base class of tests that simulate a chamber. {@code -Dsimulation.seeds=17} or {@code 1-200} chooses the seeds, and
 * {@code -Dsimulation.days} the length of each run. Even seeds run with {@link ReversedListeners}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SimulationTestBase {

    private static final int TWO_YEARS = 730;
    private static final int DAYS = Integer.getInteger("simulation.days", Depth.of(120, TWO_YEARS));

    @Autowired
    private ApplicationContext applicationContext;

    @Autowired
    private MovableClock clock;

    private final Coverage coverage = new Coverage();

    protected abstract Simulation.Start start();

    /** Such as {@code 1-3}. */
    protected abstract String usualSeeds();

    /** Returns the installation to the state that {@link #start} names. */
    protected abstract void restore(ApplicationContext context) throws Exception;

    /** How many pairs of operations race each time before days pass. */
    protected int pairsPerTurn() {
        return 0;
    }

    LongStream seeds() {
        String[] range = System.getProperty("simulation.seeds", usualSeeds()).split("-", 2);
        return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyInvariantHolds(long seed) throws Exception {
        clock.release();
        restore(applicationContext);
        String replay = "mvn verify -Dit.test=%s -Dsimulation.seeds=%d -Dsimulation.days=%d -Dhito.test.date=%s"
                .formatted(getClass().getSimpleName(), seed, DAYS, TestClock.today());

        boolean reversed = seed % 2 == 0;
        if (reversed) {
            ReversedListeners.toggle(applicationContext);
        }
        try {
            Simulation.run(applicationContext, coverage, start(), seed, DAYS, pairsPerTurn(), replay);
        } finally {
            if (reversed) {
                ReversedListeners.toggle(applicationContext);
            }
        }
    }

    @AfterAll
    void printCoverage() {
        LoggerFactory.getLogger(Simulation.class).warn("{}", coverage.report());
    }
}
