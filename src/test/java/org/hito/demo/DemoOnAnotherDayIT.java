package org.hito.demo;

import java.time.Instant;
import java.time.LocalTime;
import java.time.MonthDay;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.test.context.TestPropertySource;

/**
 * Repeats the checks of {@code DemoDataPlausibilityTest} on demo data that are created on 2 January of next year.
 * {@code -Ddemo.day=04-05} chooses another month and day.
 */
@OwnContext("creates the demonstration on another date")
@AtDepth(Depth.THOROUGH)
@TestPropertySource(properties = "demo.cached=false")
@Import(DemoOnAnotherDayIT.FirstStart.class)
class DemoOnAnotherDayIT extends DemoDataPlausibilityTest {

    @BeforeEach
    void returnToThatDay(@Autowired FirstStart start) {
        start.moveClock();
    }

    /** Runs after the people are created and before {@link DemoSeeding}. */
    @Order(0)
    static class FirstStart implements ApplicationRunner {

        private static final MonthDay DAY = MonthDay.parse("--" + System.getProperty("demo.day", "01-02"));

        private final MovableClock clock;
        private final Instant moment;

        FirstStart(MovableClock clock, CommunityCalendar calendar) {
            this.clock = clock;
            this.moment = calendar.at(DAY.atYear(calendar.today().getYear() + 1), LocalTime.NOON);
        }

        @Override
        public void run(ApplicationArguments arguments) {
            moveClock();
        }

        void moveClock() {
            clock.moveTo(moment);
        }
    }
}
