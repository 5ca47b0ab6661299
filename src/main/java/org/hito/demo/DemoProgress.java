package org.hito.demo;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Tracks the progress of the demo seeding for users who wait for it. */
@Component
@Profile("demo")
class DemoProgress {

    private final AtomicInteger left = new AtomicInteger(1);
    private volatile int all = 1;
    private volatile boolean complete;

    /** @param things the total number of steps in the story */
    void begin(int things, int ahead) {
        left.set(ahead);
        all = Math.max(1, things);
    }

    void advance(int things) {
        left.addAndGet(-things);
    }

    void complete() {
        complete = true;
    }

    boolean isComplete() {
        return complete;
    }

    /** 0 to 100. */
    int percent() {
        return complete ? 100 : Math.min(99, 100 * (all - left.get()) / all);
    }
}
