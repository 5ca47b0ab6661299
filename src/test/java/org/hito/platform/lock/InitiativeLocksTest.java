package org.hito.platform.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.platform.problem.Busy;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.sql.Savepoints;
import org.hito.testing.AtOnce;
import org.hito.testing.HitoTest;
import org.hito.testing.OtherInstanceLock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.event.ApplicationEvents;
import org.springframework.test.context.event.RecordApplicationEvents;
import org.springframework.transaction.support.TransactionTemplate;

/** Writers of one initiative take turns, and wait without a connection. */
@HitoTest
@RecordApplicationEvents
class InitiativeLocksTest {

    private final UUID one = new UUID(1, UUID.randomUUID().getLeastSignificantBits());
    private final UUID other = new UUID(2, one.getLeastSignificantBits());

    @Autowired
    InitiativeLocks locks;

    @Autowired
    LockQueues queues;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    Environment settings;

    @Test
    void writersOfOneInitiativeNeverOverlap() {
        AtomicInteger counter = new AtomicInteger();
        Callable<Integer> increment = () -> transaction.execute(status -> {
            locks.lock(one);
            int read = counter.get();
            jdbc.sql("SELECT 1").query().singleValue();
            return counter.getAndSet(read + 1);
        });

        AtOnce.run(Collections.nCopies(30, increment));

        assertThat(counter).hasValue(30);
    }

    @Test
    void aWriterGoesOnOnceAnotherInstanceIsDone() throws SQLException {
        CompletableFuture<Void> waiting;
        try (var unused = OtherInstanceLock.ofInitiative(settings, one)) {
            waiting = CompletableFuture.runAsync(() -> write(one));
            await().until(queues.of(one)::isLocked);

            writeWithoutWaiting(other);
            assertThatThrownBy(() -> writeWithoutWaiting(one)).isInstanceOf(Busy.class);
            assertThat(waiting).isNotDone();
        }
        assertThat(waiting).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aWriterOfTwoInitiativesLeavesOneFreeWhileItWaitsForTheOther() throws SQLException {
        CompletableFuture<Void> both;
        try (var unused = OtherInstanceLock.ofInitiative(settings, other)) {
            both = CompletableFuture.runAsync(() -> write(one, other));
            await().until(queues.of(other)::isLocked);

            WaitLimit.during(Duration.ofSeconds(30), () -> write(one));
            assertThat(both).isNotDone();
        }
        assertThat(both).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void oppositeOrdersDoNotDeadlock() {
        List<Callable<Boolean>> writers = IntStream.range(0, 12)
                .<Callable<Boolean>>mapToObj(it -> () -> transaction.execute(status -> {
                    locks.lock(it % 2 == 0 ? one : other);
                    locks.lock(it % 2 == 0 ? other : one);
                    return true;
                }))
                .toList();

        assertThat(AtOnce.run(writers)).hasSize(12).containsOnly(true);
    }

    @Test
    void aSearchIsRepeatedUntilItFindsNothingNew(ApplicationEvents events) {
        Iterator<List<UUID>> found =
                List.of(List.of(one), List.of(one, other), List.of(other)).iterator();

        transaction.executeWithoutResult(status -> {
            locks.lockAll(found::next);
            locks.expectHeld(other, "test");
        });

        assertThat(found).isExhausted();
        assertThat(events.stream(LockRules.Broken.class)).isEmpty();
    }

    @Test
    void aRefusalThatIsCaughtStillEndsTheTransaction() throws SQLException {
        try (var unused = OtherInstanceLock.ofInitiative(settings, one)) {
            Runnable careless = () -> transaction.executeWithoutResult(
                    status -> assertThatThrownBy(() -> locks.lock(one)).isInstanceOf(InitiativeInUse.class));

            assertThatThrownBy(() -> WaitLimit.during(Duration.ZERO, careless)).isInstanceOf(Busy.class);
        }
    }

    @Test
    void aLockIsLostWithItsSavepoint(@Autowired Savepoints savepoints, ApplicationEvents events) {
        transaction.executeWithoutResult(status -> {
            locks.lock(one);
            assertThatThrownBy(() -> savepoints.run(() -> {
                        locks.lock(other);
                        throw new IllegalStateException();
                    }))
                    .isInstanceOf(IllegalStateException.class);
            locks.expectHeld(one, "before");
            locks.expectHeld(other, "within");
        });

        assertThat(events.stream(LockRules.Broken.class))
                .singleElement()
                .asString()
                .contains("within");
    }

    @Test
    void theWaitForASharedLockIsBoundedToo() throws SQLException {
        try (var unused = OtherInstanceLock.named(settings, "shared")) {
            Runnable blocked = () -> transaction.executeWithoutResult(
                    status -> jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended('shared', 0))")
                            .query(row -> {}));

            assertThatThrownBy(() -> WaitLimit.during(Duration.ZERO, blocked)).isInstanceOf(Busy.class);
        }
    }

    @Test
    void aChangeWithoutTheLockFailsInEveryTest(@Autowired JobItems items, @Autowired AuditLog auditLog) {
        List<AuditEntry> change =
                List.of(AuditEntry.of(AuditStream.initiative(one), SharedAuditEvents.INITIATIVE_REGISTERED));

        items.forEach("tokens", change, it -> new JobItem(one, null), auditLog::record);

        assertThat(items.failures()).extracting(JobItems.Failure::reason).containsExactly("IllegalStateException");
    }

    private void writeWithoutWaiting(UUID initiative) {
        WaitLimit.during(Duration.ZERO, () -> write(initiative));
    }

    private void write(UUID... initiatives) {
        transaction.executeWithoutResult(status -> locks.lockAll(List.of(initiatives)));
    }
}
