package org.hito.creation.route;

import java.util.EnumSet;
import java.util.stream.Stream;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/**
 * Plays {@link Routes} on the standard models. {@code -Droute.first=51 -Droute.histories=50} plays the seeds 51 to 100, and {@code
 * -Droute.seed=7} one. Add a new carried list to {@code Storylines}.
 */
@HitoTest
@AtDepth(Depth.QUICK)
class RandomRoutesIT {

    @Autowired
    ApplicationContext context;

    @TestFactory
    Stream<DynamicTest> theResultDoesNotDependOnTheRoute() {
        return new Routes(context, Storylines.standard()).tests(Depth.of(4, 10, 200), EnumSet.allOf(Event.class));
    }
}
