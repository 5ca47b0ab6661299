package org.hito.audit;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.hito.audit.StreamHeadLog.Step;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The implementation of the audit log. It collects a transaction's entries and appends them to their hash chains just
 * before the commit. After the commit, it saves each chain's latest hash in a file outside the database.
 */
@Component
class ChainedAuditLog implements AuditLog, AuditLog.EngineHistory {

    /** Bounds the memory of a large import. Writing early locks the heads of its streams until the commit. */
    private static final int MAX_PENDING = 5_000;

    private final CurrentUser currentUser;
    private final Clock clock;
    private final ChainWriter writer;
    private final StreamHeadLog heads;
    private final Consumer<AuditEntry> lockCheck;

    ChainedAuditLog(
            CurrentUser currentUser,
            Clock clock,
            ChainWriter writer,
            StreamHeadLog heads,
            Consumer<AuditEntry> lockCheck) {
        this.currentUser = currentUser;
        this.clock = clock;
        this.writer = writer;
        this.heads = heads;
        this.lockCheck = lockCheck;
    }

    @Override
    public void record(AuditEntry entry) {
        mustBeInTransaction(entry.event());
        lockCheck.accept(entry);
        pending().add(attributed(entry, currentUser.get()));
    }

    @Override
    public void attach(EngineRow row) {
        mustBeInTransaction("process " + row.process());
        pending().attach(row);
    }

    private static void mustBeInTransaction(String what) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("No transaction to record " + what + " in");
        }
    }

    /** Writes the entries recorded so far without waiting for the commit, for code that must find them in the database. */
    @Override
    public void write() {
        pending().write();
    }

    /** An automatic action is attributed to the process. The user who triggered it is stored in the entry's data. */
    private Pending attributed(AuditEntry entry, ActingUser actingUser) {
        var at = clock.instant();
        return actingUser.kind() == ActingUser.Kind.PROCESS && actingUser.person() != null
                ? new Pending(entry.with("causedBy", actingUser.person().toString()), ActingUser.PROCESS, at)
                : new Pending(entry, actingUser, at);
    }

    private Collector pending() {
        Collector collector = (Collector) TransactionSynchronizationManager.getResource(this);
        if (collector == null) {
            collector = new Collector();
            TransactionSynchronizationManager.bindResource(this, collector);
            TransactionSynchronizationManager.registerSynchronization(collector);
        }
        return collector;
    }

    /** @param engine the rows of the engine's history that go into its leaf */
    record Pending(AuditEntry entry, ActingUser actor, Instant at, List<EngineRow> engine) {

        Pending(AuditEntry entry, ActingUser actor, Instant at) {
            this(entry, actor, at, new ArrayList<>());
        }
    }

    private record Mark(int entries, int written, int lastRows, Map<String, Step> reached, List<EngineRow> unattached) {

        static final Mark START = new Mark(0, 0, 0, Map.of(), List.of());
    }

    /** Ordered last, so that it includes entries that other synchronisations record before the commit. */
    private class Collector implements TransactionSynchronization {

        private final List<Pending> entries = new ArrayList<>();
        private final Map<String, Step> reached = new TreeMap<>();

        /** Rows that wait for an entry. */
        private final List<EngineRow> unattached = new ArrayList<>();

        /** The state at each savepoint of a nested transaction. */
        private final Map<Object, Mark> marks = new WeakHashMap<>();

        /** How many of the entries are in the database. */
        private int written;

        void add(Pending entry) {
            // A rollback to a savepoint may need the entries again, so they are released only outside one.
            if (entries.size() >= MAX_PENDING && marks.isEmpty()) {
                write();
                entries.clear();
                written = 0;
            }
            entry.engine.addAll(unattached);
            unattached.clear();
            entries.add(entry);
        }

        void attach(EngineRow row) {
            (entries.size() == written ? unattached : entries.getLast().engine).add(row);
        }

        void write() {
            writer.append(entries.subList(written, entries.size()))
                    .forEach(it -> reached.merge(it.stream(), it, Step::and));
            written = entries.size();
        }

        @Override
        public void savepoint(Object savepoint) {
            marks.put(
                    savepoint,
                    new Mark(entries.size(), written, lastRows().size(), Map.copyOf(reached), List.copyOf(unattached)));
        }

        /** Forgets what was recorded since. A savepoint without a mark is older than this collector. */
        @Override
        public void savepointRollback(Object savepoint) {
            Mark mark = marks.getOrDefault(savepoint, Mark.START);
            entries.subList(mark.entries, entries.size()).clear();
            lastRows().subList(mark.lastRows, lastRows().size()).clear();
            written = mark.written;
            reached.clear();
            reached.putAll(mark.reached);
            unattached.clear();
            unattached.addAll(mark.unattached);
        }

        private List<EngineRow> lastRows() {
            return entries.isEmpty() ? new ArrayList<>() : entries.getLast().engine;
        }

        @Override
        public int getOrder() {
            return Ordered.LOWEST_PRECEDENCE;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            if (!unattached.isEmpty()) {
                add(attributed(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.STEPS_RECORDED), ActingUser.PROCESS));
            }
            write();
        }

        @Override
        public void suspend() {
            TransactionSynchronizationManager.unbindResource(ChainedAuditLog.this);
        }

        @Override
        public void resume() {
            TransactionSynchronizationManager.bindResource(ChainedAuditLog.this, this);
        }

        @Override
        public void beforeCompletion() {
            unbind();
        }

        @Override
        public void afterCompletion(int status) {
            if (status == STATUS_COMMITTED && !reached.isEmpty()) {
                heads.append(reached.values());
            }
        }

        private @Nullable Object unbind() {
            return TransactionSynchronizationManager.unbindResourceIfPossible(ChainedAuditLog.this);
        }
    }
}
