package org.hito.council.minutes;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.Match.COPY;
import static org.hito.audit.Comparison.Match.EACH;
import static org.hito.audit.Comparison.Match.LAST;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.council.CouncilAuditEvents;
import org.hito.platform.text.CanonicalJson;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Declares how council minutes, with their drafts, signatures and signed PDF, are audited, searched and retained, and
 * how their rows are compared with the audit log.
 */
@Component
class MinutesRecords implements RecordDeclaration {

    private static final String MINUTES = "minutes";

    private static final Map<String, MinutesStatus> STANDS = Map.of(
            CouncilAuditEvents.MINUTES_DRAFTED, MinutesStatus.DRAFT,
            CouncilAuditEvents.MINUTES_APPROVED, MinutesStatus.APPROVED,
            CouncilAuditEvents.MINUTES_CARRIED, MinutesStatus.APPROVED,
            CouncilAuditEvents.MINUTES_CLOSED, MinutesStatus.SIGNED);

    private final AuditedRows rows;
    private final JsonMapper json;
    private final MinutesList minutesList;

    MinutesRecords(AuditedRows rows, JsonMapper json, MinutesList minutesList) {
        this.rows = rows;
        this.json = json;
        this.minutesList = minutesList;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("minutes", "council_minutes")
                .notCompared("draft minutes and their comments", "Drafts change freely. Approved minutes are compared.")
                .searchable(Searchable.of(
                                "minutes",
                                "council_minutes it JOIN council_body b ON b.id = it.body",
                                "b.name",
                                "/minutes/{it.id}")
                        .withoutInitiative()
                        .noting("'#' || it.number")
                        .newestFirst("it.about")
                        .visibleIf(minutesList::searchCondition))
                .parts(
                        "council_minutes_file",
                        "council_minutes_point",
                        "council_minutes_series",
                        "council_minutes_signature",
                        "council_draft",
                        "council_draft_comment",
                        "council_draft_point",
                        "council_draft_sharing",
                        "council_draft_wording")
                .readableBy(READERS)
                .events(
                        CouncilAuditEvents.MINUTES_APPROVED,
                        CouncilAuditEvents.MINUTES_CARRIED,
                        CouncilAuditEvents.MINUTES_CLOSED,
                        CouncilAuditEvents.MINUTES_COMMENTED,
                        CouncilAuditEvents.MINUTES_CORRECTED,
                        CouncilAuditEvents.MINUTES_DRAFTED,
                        CouncilAuditEvents.MINUTES_REARRANGED,
                        CouncilAuditEvents.MINUTES_REDRAFTED,
                        CouncilAuditEvents.MINUTES_SHARED,
                        CouncilAuditEvents.MINUTES_SIGNATURE_REFUSED,
                        CouncilAuditEvents.MINUTES_SIGNED,
                        CouncilAuditEvents.MINUTES_SIGNERS_CHANGED,
                        CouncilAuditEvents.MINUTES_WORDED,
                        CouncilAuditEvents.VOTE_TOLD)
                .with(minutesEvents())
                .retainedAs(DECISIONS)
                .page("/minutes/{id}")
                .titledByNameOf("council_body", "body")
                .linkedBy("minutes", 50, minutesList::visible)
                .shownOn(PageContent.list("/minutes", "minutes"))
                .shownOn(PageContent.known(
                        "/bodies/{id}", "SELECT '/minutes/' || id FROM council_minutes WHERE body = :id", "minutes"))
                .comparedBy(this::comparisons));
    }

    private PublishedEvents minutesEvents() {
        return PublishedEvents.of("minutes", "/minutes/{minutes}", "minutes")
                .on("approved", CouncilAuditEvents.MINUTES_APPROVED, CouncilAuditEvents.MINUTES_CARRIED)
                .on("signed", CouncilAuditEvents.MINUTES_CLOSED)
                .visibleIf("council_minutes", minutesList::searchCondition);
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        MINUTES,
                        Set.of(
                                CouncilAuditEvents.MINUTES_DRAFTED,
                                CouncilAuditEvents.MINUTES_WORDED,
                                CouncilAuditEvents.MINUTES_REARRANGED,
                                CouncilAuditEvents.MINUTES_REDRAFTED),
                        List.of(MINUTES),
                        List.of("number", "digest", "digestOfCopy"),
                        LAST,
                        of(
                                "SELECT id AS minutes, body, number, text AS \"text:json\", digest AS beside FROM council_minutes",
                                this::digests)),
                new Comparison(
                                MINUTES,
                                Set.of(RewordMinutes.Change.WORDED.event()),
                                List.of(MINUTES, "point"),
                                List.of("recommendations"),
                                LAST,
                                of("""
                                        SELECT p.minutes, m.body, p.number AS point, w.recommendations
                                        FROM council_minutes m JOIN council_draft_point p ON p.minutes = m.id
                                        JOIN LATERAL (SELECT recommendations FROM council_draft_wording
                                                      WHERE point = p.id ORDER BY ordinal DESC LIMIT 1) w ON true
                                        """),
                                Comparison.Reading::unlessErased)
                        .since("recommendations"),
                // minutes are drafted only once, however their text changes later
                new Comparison(
                                MINUTES,
                                Set.of(CouncilAuditEvents.MINUTES_DRAFTED),
                                List.of(MINUTES),
                                List.of("tookPlaceAt", "draftedAt"),
                                LAST,
                                of("""
                                        SELECT id AS minutes, body, about AS "tookPlaceAt", drafted_at AS "draftedAt" FROM council_minutes
                                        """))
                        .since("tookPlaceAt", "draftedAt"),
                new Comparison(
                                MINUTES,
                                Set.of(CouncilAuditEvents.MINUTES_DRAFTED, CouncilAuditEvents.MINUTES_SIGNERS_CHANGED),
                                List.of(MINUTES),
                                List.of("chair", "secretary"),
                                LAST,
                                of("SELECT id AS minutes, body, chair, secretary FROM council_minutes"))
                        .since("chair", "secretary"),
                new Comparison(
                        MINUTES,
                        STANDS.keySet(),
                        List.of(MINUTES),
                        List.of(STATUS),
                        LAST,
                        // an approval time on a row that is still a draft shows up as a difference
                        of("""
                                SELECT id AS minutes, body, CASE WHEN status = 'DRAFT' AND approved_at IS NOT NULL THEN 'APPROVED' ELSE status END AS status
                                FROM council_minutes
                                """),
                        (event, value) -> String.valueOf(STANDS.get(event))),
                new Comparison(
                                MINUTES,
                                Set.of(CouncilAuditEvents.MINUTES_APPROVED, CouncilAuditEvents.MINUTES_CARRIED),
                                List.of(MINUTES),
                                List.of("approvedAt", "approvedBy"),
                                COPY,
                                of(
                                        "SELECT id AS minutes, body, approved_at AS \"approvedAt\", approved_by AS \"approvedBy\" FROM council_minutes"))
                        .since("approvedAt", "approvedBy"),
                new Comparison(
                                MINUTES,
                                Set.of(CouncilAuditEvents.MINUTES_SIGNED),
                                List.of(MINUTES),
                                List.of("signsAs", "statement", AUTHOR, "signedAt"),
                                EACH,
                                of("""
                                        SELECT s.minutes, m.body, s.signs_as AS "signsAs", s.statement, s.person AS actor, s.signed_at AS "signedAt"
                                        FROM council_minutes_signature s JOIN council_minutes m ON m.id = s.minutes
                                        """))
                        .since("signedAt"),
                new Comparison(
                        MINUTES,
                        Set.of(CouncilAuditEvents.MINUTES_SIGNED),
                        List.of(MINUTES, "signsAs"),
                        List.of("identityCheck", "provider"),
                        COPY,
                        of("""
                                SELECT s.minutes, m.body, s.signs_as AS "signsAs", s.method AS "identityCheck", s.provider
                                FROM council_minutes_signature s JOIN council_minutes m ON m.id = s.minutes
                                """)),
                new Comparison(
                                MINUTES,
                                Set.of(CouncilAuditEvents.MINUTES_CLOSED),
                                List.of(MINUTES),
                                List.of("checkpoint"),
                                COPY,
                                of("SELECT id AS minutes, body, checkpoint FROM council_minutes"))
                        .since("checkpoint"),
                new Comparison(
                        MINUTES,
                        Set.of(CouncilAuditEvents.MINUTES_CLOSED),
                        List.of(MINUTES),
                        List.copyOf(SignedMinutesVerifier.FIELDS.values()),
                        LAST,
                        of("""
                                SELECT m.id AS minutes, m.body,
                                  (SELECT encode(sha256(f.content), 'hex') FROM council_minutes_file f
                                   WHERE f.minutes = m.id AND f.language = 'es') AS paper,
                                  (SELECT encode(sha256(f.content), 'hex') FROM council_minutes_file f
                                   WHERE f.minutes = m.id AND f.language = 'en') AS "paperOfCopy"
                                FROM council_minutes m WHERE m.status = 'SIGNED'
                                """)));
    }

    private Rows of(String query) {
        return of(query, values -> {});
    }

    private Rows of(String query, java.util.function.Consumer<Map<String, @Nullable Object>> derive) {
        return rows.of("/minutes/{id}", MINUTES, query, derive);
    }

    private void digests(Map<String, @Nullable Object> minutes) {
        Map<?, ?> text = minutes.get("text") instanceof Map<?, ?> read ? read : Map.of();
        String digest = digest(text.get("es"));
        Object storedDigest = minutes.get("beside");
        // the stored digest is appended if it differs from the computed one
        minutes.put("digest", digest.equals(storedDigest) ? digest : digest + " " + storedDigest);
        minutes.put("digestOfCopy", digest(text.get("en")));
    }

    private String digest(@Nullable Object text) {
        return text == null ? "" : DigestUtils.sha256Hex(CanonicalJson.of(json.valueToTree(text)));
    }
}
