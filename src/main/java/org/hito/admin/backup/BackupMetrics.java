package org.hito.admin.backup;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.springframework.stereotype.Component;

/** Publishes the age of the last backup, if there is one. */
@Component
class BackupMetrics implements MeterBinder {

    private final Backups backups;
    private final Clock clock;

    BackupMetrics(Backups backups, Clock clock) {
        this.backups = backups;
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Instant last = backups.currentStatus().at();
        if (last != null) {
            long age = Duration.between(last, clock.instant()).toSeconds();
            Gauge.builder("hito.backup.age.seconds", () -> age)
                    .description("Time since the last backup.")
                    .register(registry);
        }
    }
}
