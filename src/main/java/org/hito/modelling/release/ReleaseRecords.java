package org.hito.modelling.release;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.modelling.auditevent.ModellingAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record type of model releases, their audit entries, and the checks that compare them with the audit log to
 * detect tampering.
 */
@Component
class ReleaseRecords implements RecordDeclaration {

    private static final String NAME = "model-release";
    private static final String PAGE = "/model-releases/{id}";
    private static final String RELEASE = "release";
    private static final Set<String> EVENTS = Stream.concat(
                    Stream.of(ReleaseStatus.values()).map(ReleaseStatus::event),
                    Stream.of(
                            ModellingAuditEvents.MODEL_RELEASE_EDITED,
                            ModellingAuditEvents.MODEL_RELEASE_ACTIVATED_WITHOUT_VOTE,
                            ModellingAuditEvents.MODEL_RELEASE_ACTIVATED_AT_START))
            .collect(Collectors.toUnmodifiableSet());

    private static final String ROWS = """
            SELECT id AS release, number, description, status AS "releaseStatus", hash AS sha256, revision AS "releaseRevision",
              base AS "baseRelease", item AS "releaseItem", activated_at AS "activatedAt"
            FROM modelling_release
            """;

    /** Computes {@link ReleaseFiles#hash} from the stored files. */
    private static final String FILE_HASHES = """
            SELECT r.id AS release, (
              SELECT encode(sha256(convert_to('{' || coalesce(string_agg(
                to_json(f.name) || ':"' || encode(sha256(f.content), 'hex') || '"', ',' ORDER BY f.name COLLATE "C"), '') || '}', 'UTF8')), 'hex')
              FROM modelling_file f WHERE f.release = r.id) AS sha256
            FROM modelling_release r
            """;

    private final AuditedRows rows;

    ReleaseRecords(AuditedRows rows) {
        this.rows = rows;
    }

    /** Every entry logs the whole row, so that the latest one can be compared with it. */
    static AuditEntry entry(String event, ModelRelease release) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with(RELEASE, release.id().toString())
                .with("number", release.number())
                .with("description", release.description())
                .with("releaseStatus", release.status().name())
                .with("sha256", release.hash())
                .with("releaseRevision", release.revision())
                .with("baseRelease", Objects.toString(release.base(), null))
                .with("releaseItem", Objects.toString(release.item(), null))
                .with("activatedAt", Objects.toString(release.activatedAt(), null));
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of(NAME, "modelling_release")
                .parts("modelling_file", "modelling_deployment")
                .events(EVENTS.toArray(String[]::new))
                .events(ModellingAuditEvents.MODEL_RELEASE_DEPLOYED)
                .address(PAGE)
                .titledBy("CAST(it.number AS text)")
                .notSearchable("There are few releases, and one page lists them all.")
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        List<String> fields = List.of(
                "number",
                "description",
                "releaseStatus",
                "sha256",
                "releaseRevision",
                "baseRelease",
                "releaseItem",
                "activatedAt");
        return List.of(
                new Comparison(
                        NAME,
                        EVENTS,
                        List.of(RELEASE),
                        fields,
                        Match.LAST,
                        rows.of(PAGE, RELEASE, ROWS),
                        Comparison.Reading::unlessErased),
                new Comparison(
                        NAME,
                        EVENTS,
                        List.of(RELEASE),
                        List.of("sha256"),
                        Match.COPY,
                        rows.of(PAGE, RELEASE, FILE_HASHES)),
                new Comparison(
                        NAME,
                        Set.of(ModellingAuditEvents.MODEL_RELEASE_DEPLOYED),
                        List.of(RELEASE, "deployment"),
                        List.of("deployment"),
                        Match.EACH,
                        rows.of(PAGE, RELEASE, "SELECT release, deployment FROM modelling_deployment")));
    }
}
