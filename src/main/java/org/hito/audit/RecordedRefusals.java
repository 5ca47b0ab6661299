package org.hito.audit;

import java.util.List;
import org.hito.platform.problem.RejectionLog;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Component
class RecordedRefusals implements RejectionLog {

    private final AuditLog auditLog;

    RecordedRefusals(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    @Override
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void logRejection(
            String problem, String method, String path, String detail, List<Object> figures, String origin) {
        auditLog.record(entry(problem, method, path, detail, figures, origin));
    }

    @Override
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void logSummary(
            String problem,
            String method,
            String path,
            String detail,
            List<Object> figures,
            String origin,
            Repeats repeats) {
        auditLog.record(entry(problem, method, path, detail, figures, origin)
                .with("count", repeats.count())
                .with("since", repeats.since().toString())
                .with("until", repeats.until().toString()));
    }

    private static AuditEntry entry(
            String problem, String method, String path, String detail, List<Object> figures, String origin) {
        AuditEntry entry = AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.ACCESS_REFUSED)
                .with("problem", problem)
                .with("method", method)
                .with("path", path)
                .with("detail", detail)
                .with("origin", origin);
        return figures.isEmpty() ? entry : entry.with("figures", figures);
    }
}
