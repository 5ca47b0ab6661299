package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Measures the cost of row history for completing a task. It alternates the same REST calls with and without the history
 * triggers, with a control run. It counts the CPU time of the application and database, which is stable on a busy machine.
 */
@DemoTest
class KeptPastBench {

    private static final int EACH = 25;
    private static final int TURNS = 8;
    private static final int WARM = 2;

    @LocalServerPort
    int port;

    @Autowired
    Environment environment;

    @Test
    void measuresTaskCompletionWithAndWithoutRowHistory() {
        FirstTasks first = new FirstTasks(new ApiClient(port));
        SingleConnectionDataSource source = new SingleConnectionDataSource(
                environment.getRequiredProperty("spring.flyway.url"),
                environment.getRequiredProperty("spring.flyway.user"),
                environment.getRequiredProperty("spring.flyway.password"),
                true);
        try {
            JdbcTemplate owner = new JdbcTemplate(source);
            double before = 0;
            double past = 0;
            double after = 0;
            for (int i = 0; i < WARM + TURNS; i++) {
                double without = seconds(first.tasks(EACH), owner, false);
                double with = seconds(first.tasks(EACH), owner, true);
                double again = seconds(first.tasks(EACH), owner, false);
                if (i >= WARM) {
                    before += without;
                    past += with;
                    after += again;
                }
            }
            System.out.printf(
                    "a completion with its past kept against one without: CPU %.3f, A/A %.3f, rows kept %.1f, CPU of one %.0f ms%n",
                    // tables grow, so the runs before and after have equal weight
                    2 * past / (before + after),
                    after / before,
                    kept / (double) (EACH * (WARM + TURNS)),
                    1000 * past / (EACH * TURNS));
            assertThat(past).isPositive();
        } finally {
            source.destroy();
        }
    }

    private long kept;

    private double seconds(List<Runnable> work, JdbcTemplate owner, boolean past) {
        owner.queryForList(
                        """
                        SELECT format('ALTER TABLE %s %s TRIGGER zz_keep_past', tgrelid::regclass, ?) FROM pg_trigger WHERE tgname = 'zz_keep_past'
                        """,
                        String.class, past ? "ENABLE" : "DISABLE")
                .forEach(owner::execute);
        long before = rows(owner);
        double begin = cpu(owner);
        work.forEach(Runnable::run);
        double seconds = cpu(owner) - begin;
        kept += rows(owner) - before;
        return seconds;
    }

    /** Returns the CPU time of this process and of all database server processes. */
    private static double cpu(JdbcTemplate owner) {
        ProcessHandle server = ProcessHandle.of(owner.queryForObject("SELECT pg_backend_pid()", Long.class))
                .flatMap(ProcessHandle::parent)
                .orElseThrow();
        return Stream.concat(Stream.of(ProcessHandle.current()), server.descendants())
                .flatMap(it -> it.info().totalCpuDuration().stream())
                .mapToDouble(it -> it.toNanos() / 1e9)
                .sum();
    }

    private static long rows(JdbcTemplate owner) {
        return owner
                .queryForList(
                        "SELECT format('SELECT count(*) FROM hito_was.%I', relname) FROM pg_class WHERE relnamespace = 'hito_was'::regnamespace AND relkind = 'r'",
                        String.class)
                .stream()
                .mapToLong(it -> owner.queryForObject(it, Long.class))
                .sum();
    }
}
