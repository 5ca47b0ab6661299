package org.hito.workflow.engine;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Metrics of the engine's jobs. The engine stores times in UTC without a zone. */
@Component
class JobMetrics implements MeterBinder {

    private final JdbcClient jdbc;
    private final Clock clock;

    JobMetrics(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Map<String, Object> row = jdbc.sql("""
                        SELECT count(*) FILTER (WHERE retries_ > 0 AND (duedate_ IS NULL OR duedate_ <= ?)) AS due,
                          count(*) FILTER (WHERE retries_ = 0) AS stuck FROM act_ru_job
                        """)
                .param(LocalDateTime.ofInstant(clock.instant(), ZoneOffset.UTC))
                .query()
                .singleRow();
        Gauge.builder("hito.jobs.due", () -> (Number) row.get("due"))
                .description("Engine jobs that are due. They normally run within seconds.")
                .register(registry);
        Gauge.builder("hito.jobs.stuck", () -> (Number) row.get("stuck"))
                .description("Engine jobs that have no retries left and need an administrator.")
                .register(registry);
    }
}
