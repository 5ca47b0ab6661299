package org.hito.operation.year.action;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/**
 * Declares the check that compares the frozen baselines of projects and annual plan actions with the audit log. It is in
 * this module because no lower one knows both.
 */
@Component
class BaselineRecords implements RecordDeclaration {

    private final AuditedRows rows;

    BaselineRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("starting-point").comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(new Comparison(
                "starting-point",
                Set.of(SharedAuditEvents.STARTING_POINT_FROZEN),
                List.of("work", "indicator"),
                List.of("baseline", "day", "source"),
                Match.LAST,
                rows.of("{id}", "path", """
                        SELECT s.work, s.indicator, s.value AS baseline, s.on_day AS day, s.source, coalesce(p.initiative, y.initiative) AS initiative,
                          coalesce('/projects/' || p.id, '/initiatives/' || y.initiative || '/years/' || y.year) AS path
                        FROM results_starting_point s LEFT JOIN project p ON p.id = s.work
                          LEFT JOIN operation_action a ON a.id = s.work LEFT JOIN operation_year y ON y.id = a.year
                        """),
                Reading::unlessErased));
    }
}
