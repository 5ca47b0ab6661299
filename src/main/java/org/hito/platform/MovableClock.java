package org.hito.platform;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The application's clock: the {@link SystemTime} in UTC. Tests and demo data generation can
 * fix it at another instant, and components with their own clock (the engine) follow. A thread that reads as of a past date
 * gets that time.
 */
@Component
public class MovableClock extends Clock {

    private final List<Consumer<@Nullable Instant>> followers = new CopyOnWriteArrayList<>();
    private volatile @Nullable Instant frozenAt;

    /** Fixes the clock at this instant until it is moved again or released. */
    public void moveTo(Instant moment) {
        frozenAt = moment;
        followers.forEach(follower -> follower.accept(moment));
    }

    public void advance(Duration by) {
        moveTo(instant().plus(by));
    }

    /** Returns to the system time. */
    public void release() {
        frozenAt = null;
        followers.forEach(follower -> follower.accept(null));
    }

    /** Registers a listener that receives each instant the clock is moved to, and null when it is released. */
    public void addListener(Consumer<@Nullable Instant> follower) {
        followers.add(follower);
    }

    /** The instant at which the clock is fixed, or null if it is running. */
    public @Nullable Instant standing() {
        return frozenAt;
    }

    @Override
    public Instant instant() {
        Instant past = AsOfTime.read();
        return past == null ? present() : past;
    }

    /** The current instant, ignoring the thread's as-of date. */
    public Instant present() {
        Instant moment = frozenAt;
        return moment == null ? SystemTime.now() : moment;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return new Zoned(this, zone);
    }

    private static final class Zoned extends Clock {
        private final Clock base;
        private final ZoneId zone;

        Zoned(Clock base, ZoneId zone) {
            this.base = base;
            this.zone = zone;
        }

        @Override
        public Instant instant() {
            return base.instant();
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new Zoned(base, other);
        }
    }
}
