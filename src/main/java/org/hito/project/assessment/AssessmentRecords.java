package org.hito.project.assessment;

import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.ProjectAuditWriter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Declares the record types for a project's gate assessments, and for its scope flags (warnings that it exceeds the
 * initiative's remit) with their answers.
 */
@Component
class AssessmentRecords implements RecordDeclaration {

    private static final String PROJECT = "project";
    private static final String ANSWERS = "answers";
    private static final String REASONS = "flagReasons";
    private static final String SHA256 = "sha256";

    private final AuditedRows rows;

    AssessmentRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("assessment", "project_assessment")
                .parts("project_flag")
                .readableBy(READERS)
                .events(
                        ProjectAuditEvents.FLAGS_ANSWERED,
                        ProjectAuditEvents.GATE_ASSESSED,
                        ProjectAuditEvents.SCOPE_CLEAR,
                        ProjectAuditEvents.SCOPE_FLAGGED)
                .retainedAs(DECISIONS, "project_assessment", ProjectAuditEvents.GATE_ASSESSED)
                .comparedBy(() -> comparisons().stream()
                        .map(it -> it.amendedBy(ProjectAuditWriter.REMOVALS))
                        .toList()));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                "assessment",
                                Set.of(ProjectAuditEvents.GATE_ASSESSED),
                                List.of(PROJECT),
                                List.of("gate", SHA256, "assessedAt", Comparison.NUMBER),
                                Match.NUMBERED,
                                of("""
                                        SELECT a.project, p.initiative, a.gate, encode(sha256(convert_to(a.finding, 'UTF8')), 'hex') AS sha256,
                                          a.at AS "assessedAt", a.number
                                        FROM project_assessment a JOIN project p ON p.id = a.project ORDER BY a.project, a.number
                                        """))
                        .since(SHA256, "assessedAt"),
                new Comparison(
                        PROJECT,
                        Set.of(ProjectAuditEvents.SCOPE_FLAGGED, ProjectAuditEvents.SCOPE_CLEAR),
                        List.of(PROJECT),
                        List.of("flags"),
                        Match.COPY,
                        of("""
                                SELECT id AS project, initiative,
                                  (SELECT jsonb_agg(f.rule ORDER BY f.position) FROM project_flag f WHERE f.project = p.id) AS "flags:json"
                                FROM project p
                                """),
                        (event, flags) -> List.of().equals(flags) ? null : flags),
                new Comparison(
                                PROJECT,
                                Set.of(ProjectAuditEvents.SCOPE_FLAGGED, ProjectAuditEvents.SCOPE_CLEAR),
                                List.of(PROJECT),
                                List.of(REASONS),
                                Match.COPY,
                                of("""
                                        SELECT id AS project, initiative, (SELECT coalesce(jsonb_agg(f.reason ORDER BY f.position), '[]')
                                          FROM project_flag f WHERE f.project = p.id) AS "flagReasons:json"
                                        FROM project p
                                        """))
                        .since(REASONS),
                new Comparison(
                                PROJECT,
                                Set.of(
                                        ProjectAuditEvents.SCOPE_FLAGGED,
                                        ProjectAuditEvents.SCOPE_CLEAR,
                                        ProjectAuditEvents.FLAGS_ANSWERED),
                                List.of(PROJECT),
                                List.of(ANSWERS),
                                Match.COPY,
                                of("""
                                SELECT id AS project, initiative, (SELECT jsonb_agg(f.answer ORDER BY f.position) FROM project_flag f
                                  WHERE f.project = p.id AND f.answer IS NOT NULL) AS "answers:json"
                                FROM project p
                                """),
                                AssessmentRecords::answered)
                        .since(ANSWERS));
    }

    /** Each new scope check starts without answers. */
    private static @Nullable Object answered(String event, @Nullable Object answers) {
        if (!event.equals(ProjectAuditEvents.FLAGS_ANSWERED)) {
            return NOTHING;
        }
        return ErasureTerms.areMarkedIn(String.valueOf(answers)) ? UNTOLD : answers;
    }

    private Rows of(String query) {
        return rows.of("/projects/{id}", PROJECT, query);
    }
}
