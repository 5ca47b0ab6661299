package org.hito.platform.scheduling;

import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Starts the scheduled jobs when the application first accepts traffic, which is after every listener for its ready event. */
@Component
class StartJobs {

    private final ScheduledJobs jobs;
    private final ConfigurableApplicationContext context;
    private final AtomicBoolean started = new AtomicBoolean();

    StartJobs(ScheduledJobs jobs, ConfigurableApplicationContext context) {
        this.jobs = jobs;
        this.context = context;
    }

    @EventListener
    @Order(0)
    void on(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC && started.compareAndSet(false, true)) {
            jobs.start(context);
        }
    }
}
