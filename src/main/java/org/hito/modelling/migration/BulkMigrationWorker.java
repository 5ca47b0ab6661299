package org.hito.modelling.migration;

import java.util.Locale;
import java.util.Objects;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Processes the queue of initiatives to migrate to the active model release. An initiative and its queue item change in one
 * transaction, so a crash neither loses nor repeats one.
 */
@Component
class BulkMigrationWorker {

    private static final Logger LOG = LoggerFactory.getLogger(BulkMigrationWorker.class);
    private static final int RETRIES = 2;

    private final BulkMigrationQueue queue;
    private final Migrations migrations;
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;

    BulkMigrationWorker(
            BulkMigrationQueue queue, Migrations migrations, CurrentUser currentUser, TransactionTemplate transaction) {
        this.queue = queue;
        this.migrations = migrations;
        this.currentUser = currentUser;
        this.transaction = transaction;
    }

    @Scheduled(initialDelayString = "3s", fixedDelayString = "3s")
    void drain() {
        for (var job = queue.next(); job.isPresent() && !Thread.currentThread().isInterrupted(); job = queue.next()) {
            attempt(job.get());
        }
    }

    private void attempt(BulkMigrationQueue.Job job) {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(job.language()));
        try {
            currentUser.as(
                    ActingUser.person(job.person()),
                    () -> job.state() == BulkMigrationItem.State.PENDING ? rehearse(job) : migrate(job));
        } catch (ProblemException obstacle) {
            block(job, obstacle);
        } catch (RuntimeException failure) {
            LOG.warn("The bulk migration failed at initiative {}", job.initiative(), failure);
            if (job.failures() < RETRIES) {
                queue.retryLater(job);
            } else {
                block(job, new StateConflict("problem.migration.failed"));
            }
        } finally {
            LocaleContextHolder.resetLocaleContext();
        }
    }

    private boolean rehearse(BulkMigrationQueue.Job job) {
        MigrationReport report = migrations.rehearse(job.initiative(), job.target());
        return queue.finish(
                job,
                report.possible() ? BulkMigrationItem.State.READY : BulkMigrationItem.State.BLOCKED,
                report.changes());
    }

    private boolean migrate(BulkMigrationQueue.Job job) {
        return Objects.requireNonNull(transaction.execute(status -> {
            boolean claimed = queue.finish(job, BulkMigrationItem.State.MIGRATED, job.changes());
            if (claimed) {
                migrations.migrate(
                        job.initiative(),
                        job.target(),
                        job.skipped(),
                        job.grounds(),
                        MigrationReport.of(job.changes()).fingerprint());
            }
            return claimed;
        }));
    }

    private void block(BulkMigrationQueue.Job job, ProblemException obstacle) {
        queue.finish(
                job,
                BulkMigrationItem.State.BLOCKED,
                migrations.blocked(obstacle).changes());
    }
}
