package org.hito.workflow.history;

import java.util.Comparator;
import java.util.List;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditLog.EngineRow;
import org.hito.audit.AuditStream;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Copies the process history left by an earlier version of Hito into the audit log, once, at the first startup after the
 * upgrade. Exempting old rows from the tamper check by their dates would let anyone change them, or insert backdated ones,
 * unnoticed.
 */
@Component
class HistoryBaseline implements SmartLifecycle {

    private static final int TREES_AT_A_TIME = 100;

    /** About 50 kB; the check of a chain reads 500 entries at a time. */
    private static final int ROWS_PER_ENTRY = 200;

    private final StoredHistory stored;
    private final LoggedHistory logged;
    private final AuditLog auditLog;
    private final AuditLog.EngineHistory history;
    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private volatile boolean running;

    HistoryBaseline(
            StoredHistory stored,
            LoggedHistory logged,
            AuditLog auditLog,
            AuditLog.EngineHistory history,
            JdbcClient jdbc,
            TransactionTemplate transaction) {
        this.stored = stored;
        this.logged = logged;
        this.auditLog = auditLog;
        this.history = history;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /** After the first checkpoint, and before requests or timers can move a process. */
    @Override
    public int getPhase() {
        return 1;
    }

    @Override
    public void start() {
        running = true;
        if (logged.isEmpty()) {
            transaction.executeWithoutResult(status -> recordOnce());
        }
    }

    /** Of several instances that start at once, one does it. */
    private void recordOnce() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext(?))")
                .param(WorkflowAuditEvents.AUDIT_EARLIER_STEPS_RECORDED)
                .query((row, n) -> n)
                .list();
        if (!logged.isEmpty()) {
            return;
        }
        List<String> roots = stored.roots();
        for (int i = 0; i < roots.size(); i += TREES_AT_A_TIME) {
            record(stored.rows(roots.subList(i, Math.min(i + TREES_AT_A_TIME, roots.size())), List.of()).stream()
                    .sorted(Comparator.comparing(EngineRow::root).thenComparing(EngineRow::process))
                    .toList());
            history.write();
        }
    }

    private void record(List<EngineRow> rows) {
        for (int i = 0; i < rows.size(); i += ROWS_PER_ENTRY) {
            List<EngineRow> some = rows.subList(i, Math.min(i + ROWS_PER_ENTRY, rows.size()));
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, WorkflowAuditEvents.AUDIT_EARLIER_STEPS_RECORDED)
                    .with("count", some.size()));
            some.forEach(history::attach);
        }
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
