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
    private final RecordAlarms records;

    AuditMetrics(Checkpoints checkpoints, Clock clock, RecordAlarms records) {
        this.checkpoints = checkpoints;
        this.clock = clock;
        this.records = records;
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
        // Last, because it needs the database.
        long changed = records.all().stream().filter(RecordAlarm::isOpen).count();
        Gauge.builder("hito.record.alarms", () -> changed)
                .description("Records that were found to differ from the audit log, and still do.")
                .register(registry);
    }
}
