package org.hito.audit.record;

import java.util.List;
import java.util.Set;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.LogAuditEvents;
import org.hito.platform.lock.InitiativeLocks;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * At startup, runs each {@link Baseline} (a one-time backfill of missing audit entries) that the audit log has not recorded
 * yet.
 */
@Component
class BaselineWriter implements SmartLifecycle {

    private boolean running;

    private final RecordTypes types;
    private final RecordedBaselines recorded;
    private final AuditLog auditLog;
    private final InitiativeLocks locks;
    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;

    BaselineWriter(
            RecordTypes types,
            RecordedBaselines recorded,
            AuditLog auditLog,
            InitiativeLocks locks,
            JdbcClient jdbc,
            TransactionTemplate transaction) {
        this.types = types;
        this.recorded = recorded;
        this.auditLog = auditLog;
        this.locks = locks;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /** Before pages are served. */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    public void start() {
        running = true;
        transaction.executeWithoutResult(status -> write());
    }

    private void write() {
        // several instances may start at once
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext(?))")
                .param(LogAuditEvents.BASELINE_RECORDED)
                .query(row -> {});
        Set<String> done = recorded.names();
        List<Baseline> missing = types.all(Baseline.class).stream()
                .filter(it -> !done.contains(it.name()))
                .toList();
        if (!missing.isEmpty()) {
            missing.forEach(it -> it.entries().get().forEach(this::record));
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.BASELINE_RECORDED)
                    .with(
                            "baselines",
                            missing.stream().map(Baseline::name).sorted().toList()));
        }
    }

    private void record(AuditEntry entry) {
        entry.stream().initiative().ifPresent(locks::lock);
        auditLog.record(entry);
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
