package org.hito.audit;

import java.util.List;
import org.hito.platform.RefusalLog;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Component
class RecordedRefusals implements RefusalLog {

    private final Trail trail;

    RecordedRefusals(Trail trail) {
        this.trail = trail;
    }

    @Override
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void refused(
            String problem, String method, String path, String detail, List<Object> figures, String origin) {
        trail.record(entry(problem, method, path, detail, figures, origin));
    }

    @Override
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void summarised(
            String problem,
            String method,
            String path,
            String detail,
            List<Object> figures,
            String origin,
            Repeats repeats) {
        trail.record(entry(problem, method, path, detail, figures, origin)
                .with("count", repeats.count())
                .with("since", repeats.since().toString())
                .with("until", repeats.until().toString()));
    }

    private static TrailEntry entry(
            String problem, String method, String path, String detail, List<Object> figures, String origin) {
        TrailEntry entry = TrailEntry.of(AuditStream.SYSTEM, "access.refused")
                .with("problem", problem)
                .with("method", method)
                .with("path", path)
                .with("detail", detail)
                .with("origin", origin);
        return figures.isEmpty() ? entry : entry.with("figures", figures);
    }
}
