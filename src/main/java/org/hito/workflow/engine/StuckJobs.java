package org.hito.workflow.engine;

import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.camunda.bpm.engine.ManagementService;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds and retries the engine's jobs that have failed their last retry. Their processes are blocked until then. */
@Component("stuckJobs")
public class StuckJobs {

    private static final int TRIES = 5;

    private static final String STUCK = """
            SELECT j.id_, d.key_, coalesce(j.failed_act_id_, t.act_id_), i.incident_timestamp_, j.exception_msg_
            FROM act_ru_job j JOIN act_re_procdef d ON d.id_ = j.process_def_id_
              LEFT JOIN act_ru_jobdef t ON t.id_ = j.job_def_id_
              LEFT JOIN act_ru_incident i ON i.configuration_ = j.id_
            WHERE j.retries_ = 0
            """;

    private final JdbcClient jdbc;
    private final ManagementService management;
    private final Clock clock;

    StuckJobs(JdbcClient jdbc, ManagementService management, Clock clock) {
        this.jdbc = jdbc;
        this.management = management;
        this.clock = clock;
    }

    /** @param reason the last failure: a message key of {@code i18n}, or a library's error text */
    public record StuckJob(
            String id,
            String process,
            String element,
            @Nullable Instant since,
            @Nullable String reason) {}

    /** Returns the stuck jobs, oldest first. */
    public List<StuckJob> all() {
        return jdbc.sql(STUCK + " ORDER BY i.incident_timestamp_, j.id_")
                .query((row, n) -> new StuckJob(
                        row.getString(1),
                        row.getString(2),
                        String.valueOf(row.getString(3)),
                        row.getTimestamp(4) == null ? null : row.getTimestamp(4).toInstant(),
                        row.getString(5)))
                .list();
    }

    /** Whether a stuck job blocks the process with this business key. */
    public boolean blocks(String process, Object businessKey) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM act_ru_execution e JOIN act_re_procdef d ON d.id_ = e.proc_def_id_
                          JOIN act_ru_job j ON j.process_instance_id_ = e.id_
                          WHERE e.business_key_ = ? AND d.key_ = ? AND j.retries_ = 0)
                        """)
                .params(businessKey.toString(), process)
                .query(Boolean.class)
                .single();
    }

    /** Resets a job's retries and makes it due now. */
    public void retry(String job) {
        if (all().stream().noneMatch(it -> it.id().equals(job))) {
            throw new NotFound("problem.job-not-found");
        }
        management.setJobDuedate(job, Date.from(clock.instant()));
        management.setJobRetries(job, TRIES);
    }
}
