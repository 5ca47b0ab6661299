package org.hito.demo;

import org.hito.identity.account.DemoPeople;
import org.hito.platform.MovableClock;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * In an empty demo database, sets the clock back to the demo story's first day while process models and forms are deployed,
 * so that they predate the demo data that use them.
 */
@Component
@Profile("demo")
class DemoStartupClock implements SmartLifecycle {

    private final MovableClock clock;
    private final JdbcClient jdbc;
    private boolean running;

    DemoStartupClock(MovableClock clock, JdbcClient jdbc) {
        this.clock = clock;
        this.jdbc = jdbc;
    }

    /** Starts before the models are deployed. */
    @Override
    public int getPhase() {
        return -1;
    }

    @Override
    public void start() {
        running = true;
        boolean empty = jdbc.sql("SELECT NOT EXISTS (SELECT 1 FROM person_view)")
                .query(Boolean.class)
                .single();
        if (empty) {
            clock.moveTo(clock.instant().minus(DemoPeople.BEFORE_THE_STORY));
        }
    }

    /** Releases the clock, so that the rest of the startup runs in real time. */
    @EventListener(ContextRefreshedEvent.class)
    void end() {
        if (running) {
            running = false;
            clock.release();
        }
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
