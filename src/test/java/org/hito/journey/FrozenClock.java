package org.hito.journey;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.hito.platform.MovableClock;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.env.Environment;

/**
 * Keeps the clock at the time of the data being opened, from before startup until the context closes. A test may move the
 * clock, but releasing it returns it to that time instead of the system time.
 */
class FrozenClock implements BeanPostProcessor, SmartInitializingSingleton {

    private final Environment environment;
    private MovableClock clock;

    FrozenClock(Environment environment) {
        this.environment = environment;
    }

    static Instant day(Environment environment) {
        return environment.getRequiredProperty(ReleasedFolder.WRITTEN, Instant.class);
    }

    /** The same moment in the community's time zone, whose date can differ from the date in UTC. */
    static Clock inCommunityZone(Environment environment) {
        return Clock.fixed(day(environment), ZoneId.of(environment.getRequiredProperty("hito.zone")));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof MovableClock movable) {
            clock = movable;
            clock.moveTo(day(environment));
        }
        return bean;
    }

    /**
     * The demo profile releases the clock before the startup work that upgrades data. This listener is added last, so that
     * the other listeners, such as the engine's, end on the same time.
     */
    @Override
    public void afterSingletonsInstantiated() {
        clock.addListener(moment -> {
            if (moment == null) {
                clock.moveTo(day(environment));
            }
        });
        clock.moveTo(day(environment));
    }
}
