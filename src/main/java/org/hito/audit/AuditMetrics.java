package org.hito.audit;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.springframework.stereotype.Component;

/** Metrics of the audit log and its checkpoints. */
@Component
class AuditMetrics implements MeterBinder {

    private final Checkpoints checkpoints;
    private final Clock clock;

    AuditMetrics(Checkpoints checkpoints, Clock clock) {
        this.checkpoints = checkpoints;
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        int alarms = checkpoints.alarms().size();
        Gauge.builder("hito.trail.alarms", () -> alarms)
                .description("Alarms about audit streams that do not match their checkpoints.")
                .register(registry);
        Instant last = checkpoints.last();
        if (last != null) {
            long age = Duration.between(last, clock.instant()).toSeconds();
            Gauge.builder("hito.checkpoint.age.seconds", () -> age)
                    .description(
                            "Time since the audit log was last compared with its checkpoints, which happens hourly.")
                    .register(registry);
        }
    }
}
