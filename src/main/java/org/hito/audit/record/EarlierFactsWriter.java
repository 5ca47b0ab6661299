package org.hito.audit.record;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Row;
import org.hito.audit.LogAuditEvents;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Backfills the audit log with the entries of all {@link AuditBackfill} once, at startup and before any page is served.
 * It also logs since when past versions of table rows are stored, because the tamper check skips earlier days.
 */
@Component
class EarlierFactsWriter implements RecordDeclaration, SmartLifecycle {

    private static final String SINCE = "since";

    private final ObjectProvider<AuditBackfill> auditBackfill;
    private final AuditLog auditLog;
    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private boolean running;

    EarlierFactsWriter(
            ObjectProvider<AuditBackfill> auditBackfill,
            AuditLog auditLog,
            JdbcClient jdbc,
            TransactionTemplate transaction) {
        this.auditBackfill = auditBackfill;
        this.auditLog = auditLog;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("earlier-days")
                .events(LogAuditEvents.EARLIER_FACTS_TOLD)
                .comparedBy(this::comparisons));
    }

    /** Before pages are served. */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    public void start() {
        running = true;
        if (!alreadyWritten()) {
            transaction.executeWithoutResult(status -> write());
        }
    }

    /** If several instances start at once, only one writes the entries. */
    private void write() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext(?))")
                .param(LogAuditEvents.EARLIER_FACTS_TOLD)
                .query((row, n) -> n)
                .list();
        if (!alreadyWritten()) {
            auditBackfill.stream().flatMap(it -> it.entries().stream()).forEach(auditLog::record);
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.EARLIER_FACTS_TOLD)
                    .with(SINCE, since()));
        }
    }

    private boolean alreadyWritten() {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM audit_entry WHERE stream = 'system' AND event = ?)")
                .param(LogAuditEvents.EARLIER_FACTS_TOLD)
                .query(Boolean.class)
                .single();
    }

    /** When the row history begins, or null if it is complete. */
    private @Nullable String since() {
        return jdbc.sql("SELECT at FROM past_begin WHERE isfinite(at)")
                .query((row, n) -> row.getTimestamp(1).toInstant().toString())
                .optional()
                .orElse(null);
    }

    private List<Comparison> comparisons() {
        return AsOfTime.read() != null
                ? List.of()
                : List.of(new Comparison(
                        "earlier-days",
                        Set.of(LogAuditEvents.EARLIER_FACTS_TOLD),
                        List.of(),
                        List.of(SINCE),
                        Match.LAST,
                        () -> List.of(new Row(
                                AuditStream.SYSTEM,
                                Map.of(),
                                Collections.singletonMap(SINCE, since()),
                                "/audit/system"))));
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
