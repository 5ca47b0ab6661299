package org.hito.project.portfolio;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.ProjectAuditWriter;
import org.springframework.stereotype.Component;

/** Declares the record type for the sharing of a project's summary. */
@Component
class SharingRecords implements RecordDeclaration {

    private static final String PROJECT = "project";

    private final AuditedRows rows;

    SharingRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("project-sharing", "project_sharing")
                .readableBy(ReadRule.TEAM)
                .events(ProjectAuditEvents.SHARED, ProjectAuditEvents.NOT_SHARED)
                .comparedBy(() -> List.of(new Comparison(
                                PROJECT,
                                Set.of(ProjectAuditEvents.SHARED, ProjectAuditEvents.NOT_SHARED),
                                List.of(PROJECT),
                                List.of(ProjectSharing.SHARED),
                                Comparison.Match.COPY,
                                rows.of("/projects/{id}", PROJECT, """
                                        SELECT p.id AS project, p.initiative, s.shared
                                        FROM project p LEFT JOIN project_sharing s ON s.project = p.id
                                        """))
                        .amendedBy(ProjectAuditWriter.REMOVALS))));
    }
}
