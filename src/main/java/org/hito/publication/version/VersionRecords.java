package org.hito.publication.version;

import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.publication.PublicationAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record type for the versions of an initiative's public page. */
@Component
class VersionRecords implements RecordDeclaration {

    private static final String PREPARED_BY = "preparedBy";
    private static final String DECIDED_AT = "decidedAt";
    private static final String ANSWERS = "answersHash";

    /**
     * The status of a version after each audit event. A replaced version counts as published, because no entry records its
     * replacement.
     */
    private static final Map<String, VersionStatus> STANDS = Map.of(
            SharedAuditEvents.PUBLICATION_SUBMITTED,
            VersionStatus.TO_APPROVE,
            SharedAuditEvents.PUBLICATION_PUBLISHED,
            VersionStatus.PUBLISHED,
            PublicationAuditEvents.RETURNED,
            VersionStatus.RETURNED,
            SharedAuditEvents.PUBLICATION_WITHDRAWN,
            VersionStatus.WITHDRAWN);

    private final AuditedRows rows;

    VersionRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("publication", "publication_version")
                .notCompared(
                        "public pages that are still being prepared",
                        "Drafts change freely. Submitted pages and their approval are compared.")
                .liveTable(LiveTable.of(
                                "public-pages",
                                "publication_version it",
                                "/initiatives/{it.initiative}/publications/{it.number}")
                        .visibleIf(scope -> scope.worksIn("it.initiative"))
                        .initiative("it.initiative")
                        .integer("number", "it.number")
                        .code("status", "it.status", "status", VersionStatus.values())
                        .time("decidedAt", "it.decided_at"))
                .readableBy(READERS)
                .notSearchable("A version has no name, and repeats data of its initiative")
                .events(
                        SharedAuditEvents.PUBLICATION_PUBLISHED,
                        PublicationAuditEvents.RETURNED,
                        SharedAuditEvents.PUBLICATION_SUBMITTED,
                        SharedAuditEvents.PUBLICATION_WITHDRAWN)
                .processes(READERS, "page-approval")
                .listedOn("/initiatives/{id}/publications")
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                "publication",
                                STANDS.keySet(),
                                List.of("id"),
                                List.of("digest", "number", PREPARED_BY, ANSWERS),
                                Match.LAST,
                                versions("""
                                SELECT id, initiative, number, prepared_by AS "preparedBy",
                                  (SELECT concat_ws(' ', it, nullif(v.digest, it)) FROM encode(sha256(convert_to(v.page, 'UTF8')), 'hex') it) AS digest,
                                  encode(sha256(convert_to(answers, 'UTF8')), 'hex') AS "answersHash"
                                FROM publication_version v WHERE status <> 'PREPARED'
                                """))
                        .since("number", PREPARED_BY, ANSWERS),
                new Comparison(
                        "publication",
                        STANDS.keySet(),
                        List.of("id"),
                        List.of(STATUS),
                        Match.COPY,
                        versions("""
                                SELECT id, initiative, CASE WHEN status = 'PREPARED' THEN NULL
                                  WHEN status = 'REPLACED' AND later.public THEN 'PUBLISHED' WHEN status = 'PUBLISHED' AND later.public THEN 'REPLACED'
                                  ELSE status END AS status
                                FROM publication_version v CROSS JOIN LATERAL (SELECT EXISTS (SELECT 1 FROM publication_version l
                                  WHERE l.initiative = v.initiative AND l.number > v.number AND l.decided_at IS NOT NULL
                                    AND l.status IN ('PUBLISHED', 'REPLACED', 'WITHDRAWN')) AS public) later
                                """),
                        (event, value) -> String.valueOf(STANDS.get(event))),
                // Replacing a version updates its decision time without an audit entry of its own.
                new Comparison(
                                "publication",
                                STANDS.keySet(),
                                List.of("id"),
                                List.of(DECIDED_AT),
                                Match.COPY,
                                versions("""
                                        SELECT id, initiative, decided_at AS "decidedAt" FROM publication_version WHERE status <> 'REPLACED'
                                        """),
                                (event, at) -> at == null ? UNTOLD : at)
                        .since(DECIDED_AT)
                        .alwaysEntered(),
                new Comparison(
                                "publication",
                                Set.of(PublicationAuditEvents.RETURNED),
                                List.of("id"),
                                List.of("grounds"),
                                Match.COPY,
                                versions("SELECT id, initiative, remark AS grounds FROM publication_version"))
                        .since("grounds")
                        .alwaysEntered(),
                // An initiative's last page is marked as ended right after the initiative is closed.
                new Comparison(
                                "publication",
                                Set.of(SharedAuditEvents.CLOSED_IN_ORDER),
                                List.of(),
                                List.of("closedAt"),
                                Match.COPY,
                                versions("""
                                        SELECT v.initiative, CASE WHEN v.ended_at BETWEEN i.closed_at AND i.closed_at + interval '1 minute'
                                          THEN i.closed_at ELSE v.ended_at END AS "closedAt"
                                        FROM publication_version v JOIN initiative i ON i.id = v.initiative WHERE v.ended_at IS NOT NULL
                                        """))
                        .since("closedAt")
                        .alwaysEntered());
    }

    private Rows versions(String query) {
        return rows.of("/initiatives/{id}/publications", "initiative", query);
    }
}
