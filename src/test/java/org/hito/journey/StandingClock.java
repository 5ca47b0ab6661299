package org.hito.journey;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.hito.platform.MovableClock;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.env.Environment;

/** Sets the clock before startup, so that startup work also runs on the date of the data being opened. */
class StandingClock implements BeanPostProcessor {

    private final Environment settings;

    StandingClock(Environment settings) {
        this.settings = settings;
    }

    static Instant day(Environment settings) {
        return settings.getRequiredProperty(ReleasedFolder.WRITTEN, Instant.class);
    }

    /** The same moment in the community's time zone, whose date can differ from the date in UTC. */
    static Clock inCommunityZone(Environment settings) {
        return Clock.fixed(day(settings), ZoneId.of(settings.getRequiredProperty("hito.zone")));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof MovableClock clock) {
            clock.moveTo(day(settings));
        }
        return bean;
    }
}
