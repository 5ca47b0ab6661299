package org.hito.platform.scheduling;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.platform.database.LongStatements;
import org.hito.platform.scheduling.UpgradeStep.Work;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Runs each {@link UpgradeStep} that the database does not record as done. A step is done when none of its items has failed. */
@Component
public class UpgradeSteps {

    /** With its number, this is a step's name among the failures of {@link JobItems}. */
    public static final String JOB_PREFIX = "upgrade-";

    private static final Logger LOG = LoggerFactory.getLogger(UpgradeSteps.class);

    private final Map<Integer, UpgradeStep> steps;
    private final JobItems items;
    private final JdbcClient jdbc;
    private final Clock clock;

    UpgradeSteps(List<UpgradeStep> steps, JobItems items, JdbcClient jdbc, Clock clock) {
        // The collector refuses two steps with one number.
        this.steps = new TreeMap<>(steps.stream().collect(Collectors.toMap(UpgradeStep::number, it -> it)));
        this.items = items;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @EventListener(ApplicationReadyEvent.class)
    @Scheduled(initialDelayString = "1h", fixedDelayString = "1h")
    public void runPending() {
        Set<Integer> done = new HashSet<>(
                jdbc.sql("SELECT number FROM upgrade_step").query(Integer.class).list());
        LongStatements.during(() -> steps.forEach((number, step) -> {
            if (done.contains(number)) {
                // Another instance may have finished what failed here.
                items.forget(JOB_PREFIX + number);
            } else if (!done.containsAll(step.requires())) {
                LOG.warn("Upgrade step {} waits for the steps {}", number, step.requires());
            } else if (run(step)) {
                jdbc.sql("INSERT INTO upgrade_step (number, done_at) VALUES (?, ?) ON CONFLICT DO NOTHING")
                        .params(number, Timestamp.from(clock.instant()))
                        .update();
                done.add(number);
                LOG.info("Upgrade step {} is done", number);
            }
        }));
    }

    private boolean run(UpgradeStep step) {
        String job = JOB_PREFIX + step.number();
        try {
            return items.forEach(job, step.find(), Work::item, it -> it.change().run());
        } catch (RuntimeException failure) {
            items.fail(job, failure);
            return false;
        }
    }
}
