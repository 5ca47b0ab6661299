package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import org.hito.admin.JobRunner;
import org.hito.platform.MovableClock;
import org.hito.testing.PausedJobs;
import org.hito.testing.TestClock;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Lets days pass. Timers fire at their own time and in their order, and the hourly jobs run on the last morning. */
final class PassingTime {

    private static final LocalTime MORNING = LocalTime.of(8, 0);

    /** The scheduled jobs that change what people have to do. */
    private static final List<String> HOURLY = List.of(
            "ActingDirectorExpiryJob.endExpired",
            "RollUpdateJob.run",
            "TaskRerouting.refreshAll",
            "GateReassignmentJob.passOnGates",
            "LateMeasurements.openOverdueTasks",
            "ExpiringBackings.openDueTasks",
            "CommitmentChecks.startDueChecks",
            "OutcomeQuestionScheduler.sendDueQuestions",
            "AttendanceCalls.endObsolete",
            "PaymentReminderScheduler.remind",
            "ImportConfirmationJob.ask",
            "DecisionReviewReminders.sendReminders",
            "YearEndReminders.remind",
            "BulkMigrationWorker.drain");

    private static final int MOST_JOBS = 2_000;

    private final Chamber chamber;
    private final MovableClock clock;
    private final JobRunner runner;
    private final PausedJobs scheduled;
    private final JdbcClient jdbc;

    private record DueJob(String id, String element, Instant due) {}

    PassingTime(Chamber chamber, ApplicationContext context) {
        this.chamber = chamber;
        this.clock = context.getBean(MovableClock.class);
        this.runner = context.getBean(JobRunner.class);
        this.scheduled = context.getBean(PausedJobs.class);
        this.jdbc = context.getBean(JdbcClient.class);
    }

    void pass(int days) {
        Instant end = chamber.today()
                .plusDays(days)
                .atTime(MORNING)
                .atZone(TestClock.ZONE)
                .toInstant();
        int count = 0;
        for (Optional<DueJob> job = next(end); job.isPresent(); job = next(end)) {
            assertThat(++count).as("jobs in %d days", days).isLessThan(MOST_JOBS);
            run(job.get());
        }
        clock.moveTo(end);
        HOURLY.forEach(scheduled::run);
        chamber.client.forgetReads();
    }

    private void run(DueJob job) {
        clock.moveTo((job.due().isAfter(clock.instant()) ? job.due() : clock.instant()).plusSeconds(1));
        chamber.client.note("timer " + job.element());
        if (!runner.run(job.id())) {
            // A timer that is no longer due is moved, which is no failure.
            assertThat(jdbc.sql("""
                                    SELECT coalesce(exception_msg_, 'It is still due') FROM act_ru_job
                                    WHERE id_ = ? AND (exception_msg_ IS NOT NULL OR duedate_ IS NULL OR duedate_ <= ?)
                                    """)
                            .params(job.id(), Timestamp.from(job.due()))
                            .query(String.class)
                            .optional())
                    .as("the failure of the job at %s", job.element())
                    .isEmpty();
        }
    }

    private Optional<DueJob> next(Instant end) {
        return jdbc.sql("""
                        SELECT j.id_, d.act_id_, coalesce(j.duedate_, j.create_time_) AS due
                        FROM act_ru_job j JOIN act_ru_jobdef d ON d.id_ = j.job_def_id_
                        WHERE j.suspension_state_ = 1 AND j.retries_ > 0 AND coalesce(j.duedate_, j.create_time_) < ?
                        ORDER BY due, j.create_time_, d.act_id_ LIMIT 1
                        """)
                .param(Timestamp.from(end))
                .query((row, n) -> new DueJob(
                        row.getString(1), row.getString(2), row.getTimestamp(3).toInstant()))
                .optional();
    }
}
