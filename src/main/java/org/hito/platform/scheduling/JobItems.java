package org.hito.platform.scheduling;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.lock.WaitLimit;
import org.hito.platform.problem.Busy;
import org.hito.platform.problem.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Works through the items of a scheduled job. Each has its own transaction and its initiative's lock, so one that fails or
 * has to wait stops no other. Every instance runs the jobs, and remembers the failures of its own last run.
 */
@Component
public class JobItems {

    private static final Logger LOG = LoggerFactory.getLogger(JobItems.class);
    private static final int LIMIT = 200;

    /**
     * An item that failed in the last run of its job.
     *
     * @param job its label is the message {@code upkeep.job.<job>}
     * @param reason a message key, or the kind of exception, whose own text may quote confidential data
     * @param since the first of its consecutive failures
     */
    public record Failure(String job, JobItem item, String reason, Instant since) {}

    private final Map<String, List<Failure>> failures = new ConcurrentHashMap<>();
    private final TransactionTemplate transaction;
    private final InitiativeLocks locks;
    private final CurrentUser currentUser;
    private final Clock clock;

    JobItems(TransactionTemplate transaction, InitiativeLocks locks, CurrentUser currentUser, Clock clock) {
        this.transaction = transaction;
        this.locks = locks;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /**
     * Call it outside any transaction.
     *
     * @param work must read the item again, because it may have changed since it was listed
     * @return whether no item failed
     */
    public <T> boolean forEach(String job, Collection<T> items, Function<T, JobItem> identify, Consumer<T> work) {
        return forEach(job, items, identify, it -> true, work);
    }

    /** @param isDue lets most items go without a transaction or a lock. Its failure is the item's too */
    public <T> boolean forEach(
            String job, Collection<T> items, Function<T, JobItem> identify, Predicate<T> isDue, Consumer<T> work) {
        List<Failure> failed = new ArrayList<>();
        List<Step> waiting = new ArrayList<>();
        for (T item : items) {
            Step step = new Step(identify.apply(item), () -> isDue.test(item), () -> work.accept(item));
            try {
                WaitLimit.during(Duration.ZERO, () -> run(step));
            } catch (Busy inUse) {
                waiting.add(step);
            } catch (RuntimeException failure) {
                failed.add(failure(job, step.item(), failure));
            }
        }
        failed.addAll(runWaiting(job, waiting));
        failures.put(job, List.copyOf(failed));
        return failed.isEmpty();
    }

    /** Remembers that the job failed as a whole. */
    void fail(String job, RuntimeException failure) {
        failures.put(job, List.of(failure(job, new JobItem(job, null), failure)));
    }

    void forget(String job) {
        failures.remove(job);
    }

    private record Step(JobItem item, BooleanSupplier isDue, Runnable work) {}

    /** The items share one wait, or a lock that stays in use would delay the job by that time for each of them. */
    private List<Failure> runWaiting(String job, List<Step> steps) {
        List<Failure> failed = new ArrayList<>();
        long deadline = System.nanoTime() + WaitLimit.get().toNanos();
        for (Step step : steps) {
            try {
                WaitLimit.during(Duration.ofNanos(deadline - System.nanoTime()), () -> run(step));
            } catch (RuntimeException failure) {
                failed.add(failure(job, step.item(), failure));
            }
        }
        return failed;
    }

    private void run(Step step) {
        currentUser.as(ActingUser.PROCESS, () -> {
            if (step.isDue().getAsBoolean()) {
                transaction.executeWithoutResult(status -> {
                    locks.lock(step.item().initiative());
                    step.work().run();
                });
            }
            return step;
        });
    }

    /** An outage or a shutdown is no fault of the item, and ends the run. */
    private Failure failure(String job, JobItem item, RuntimeException failure) {
        if (failure instanceof CannotCreateTransactionException
                || Thread.currentThread().isInterrupted()) {
            throw failure;
        }
        LOG.error("Scheduled job {} failed for {}; see /incidents", job, item.id(), failure);
        Instant since = failures.getOrDefault(job, List.of()).stream()
                .filter(it -> it.item().equals(item))
                .map(Failure::since)
                .findFirst()
                .orElseGet(clock::instant);
        String reason = failure instanceof ProblemException problem && problem.args().length == 0
                ? problem.messageKey()
                : failure.getClass().getSimpleName();
        return new Failure(job, item, reason, since);
    }

    /** The oldest {@link #LIMIT} failures. */
    public List<Failure> failures() {
        return failures.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Failure::since).thenComparing(Failure::job))
                .limit(LIMIT)
                .toList();
    }
}
