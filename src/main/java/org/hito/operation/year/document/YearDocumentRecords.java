package org.hito.operation.year.document;

import static org.hito.audit.Comparison.EVIDENCE;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Row;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.Comparison.Share;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.council.CouncilAuditEvents;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the retention and the tamper check of the annual plans and reports that were submitted to councils and
 * advisers. Each stored copy is compared with the hash in the audit entry of its submission.
 */
@Component
public class YearDocumentRecords implements RecordDeclaration {

    public static final String PAPER = "year-paper";

    private static final String PAPERS = "papers";
    private static final String PATH = "path";

    /** The hash of a document's content, followed by the stored hash if that differs. */
    private static final String FINGERPRINT = """
            (SELECT concat_ws(' ', it, nullif(p.sha256, it)) FROM encode(sha256(convert_to(p.content, 'UTF8')), 'hex') it)""";

    /** A document's kind if it contradicts the content: a report has summaries and a plan has none. */
    private static final String MISNAMED =
            "CASE WHEN (p.kind = 'REPORT') <> (p.content LIKE '%\"summary\":\"%') THEN p.kind END";

    /** The body that received a document, with the audit event of that submission. */
    private enum Recipient {
        COUNCIL("item", CouncilAuditEvents.ITEM_SUBMITTED, "council_item", "p.item IS NOT NULL OR p.request IS NULL"),
        ADVISERS("request", CouncilAuditEvents.OPINIONS_ASKED, "council_opinion_request", "p.request IS NOT NULL");

        private final String id;
        private final String event;
        private final String table;
        private final String which;

        /** @param which the SQL condition for its documents; one without any recipient counts as the council's */
        Recipient(String id, String event, String table, String which) {
            this.id = id;
            this.event = event;
            this.table = table;
            this.which = which;
        }
    }

    private final AuditedRows rows;
    private final YearDocuments documents;
    private final JdbcClient jdbc;

    YearDocumentRecords(AuditedRows rows, YearDocuments documents, JdbcClient jdbc) {
        this.rows = rows;
        this.documents = documents;
        this.jdbc = jdbc;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("year-paper", "operation_paper")
                .retainedAs(DECISIONS)
                .shownOn(PageContent.attached("/rounds/{id}", "year-paper"))
                .shownOn(PageContent.attached("/opinions/{id}", "year-paper"))
                .shownOn(this::summary)
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return Stream.of(Recipient.values())
                .flatMap(it -> Stream.of(comparison(it), legacyComparison(it)))
                .toList();
    }

    private Comparison comparison(Recipient recipient) {
        Rows delegate = rows.of(
                "{id}", PATH, """
                SELECT y.initiative, p.%1$s, %2$s AS path,
                  jsonb_strip_nulls(jsonb_build_object('path', %2$s, 'sha256', %3$s, 'paper', %4$s)) AS "papers:json"
                FROM operation_paper p JOIN operation_year y ON y.id = p.year WHERE %5$s
                """.formatted(recipient.id, YearDocuments.PATH, FINGERPRINT, MISNAMED, recipient.which));
        return new Comparison(
                        PAPER,
                        Set.of(recipient.event),
                        List.of(recipient.id),
                        List.of(PAPERS),
                        Match.EACH,
                        new SubmittedDocumentRows(delegate, recipient),
                        (event, logged) -> ofYears(logged))
                .since(PAPERS)
                .alwaysEntered();
    }

    /** Earlier versions logged the hash only under the document's name. All versions logged the submission itself. */
    private Comparison legacyComparison(Recipient recipient) {
        String query = recipient == Recipient.COUNCIL ? """
                SELECT i.initiative, i.id AS item, coalesce(%1$s, substring(i.papers FROM '%3$s'), '') AS path,
                  jsonb_build_array(%2$s) AS "evidence:json"
                FROM council_item i LEFT JOIN operation_paper p ON p.item = i.id LEFT JOIN operation_year y ON y.id = p.year
                WHERE i.kind = 'YEAR'
                UNION ALL SELECT y.initiative, p.item, %1$s, jsonb_build_array(%2$s)
                FROM operation_paper p JOIN operation_year y ON y.id = p.year
                WHERE p.item IS NOT NULL AND NOT EXISTS (SELECT 1 FROM council_item i WHERE i.id = p.item AND i.kind = 'YEAR')
                """ : """
                SELECT y.initiative, p.request, %1$s AS path, jsonb_build_array(%2$s) AS "evidence:json"
                FROM operation_paper p JOIN operation_year y ON y.id = p.year WHERE p.request IS NOT NULL
                """;
        return new Comparison(
                        PAPER,
                        Set.of(recipient.event),
                        List.of(recipient.id),
                        List.of(recipient.id, EVIDENCE),
                        Match.COPY,
                        rows.of("{id}", PATH, query.formatted(YearDocuments.PATH, FINGERPRINT, YearDocuments.ADDRESS)),
                        new LegacyHashReading())
                .since(EVIDENCE);
    }

    /** Keeps only annual plans and reports, because bodies also receive other documents. */
    private @Nullable Object ofYears(@Nullable Object logged) {
        return logged instanceof List<?> given
                ? given.stream()
                        .filter(it ->
                                it instanceof Map<?, ?> paper && documents.handles(String.valueOf(paper.get(PATH))))
                        .map(it -> (Map<?, ?>) it)
                        .map(it ->
                                Map.of(PATH, String.valueOf(it.get(PATH)), "sha256", String.valueOf(it.get("sha256"))))
                        .findFirst()
                        .orElse(null)
                : logged;
    }

    /** Reads the hashes of an audit entry that has them only in its leaf. */
    private static final class LegacyHashReading implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object logged) {
            return logged instanceof Map<?, ?> documents ? List.copyOf(documents.values()) : logged;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return field.equals(EVIDENCE) && data.containsKey(PAPERS) ? "" : field;
        }
    }

    /** Reports a deleted document at its former path, which the matter or consultation still stores. */
    private final class SubmittedDocumentRows implements Rows {

        private final Rows delegate;
        private final Recipient recipient;

        SubmittedDocumentRows(Rows delegate, Recipient recipient) {
            this.delegate = delegate;
            this.recipient = recipient;
        }

        @Override
        public List<Row> all() {
            return delegate.all();
        }

        @Override
        public List<Row> of(Set<AuditStream> histories) {
            return delegate.of(histories);
        }

        @Override
        public List<Row> of(Share share) {
            return delegate.of(share);
        }

        @Override
        public @Nullable String page(AuditStream history, Map<String, String> named) {
            return Ids.find(named.getOrDefault(recipient.id, ""))
                    .flatMap(it -> jdbc.sql("SELECT substring(papers FROM '%s') FROM %s WHERE id = ?"
                                    .formatted(YearDocuments.ADDRESS, recipient.table))
                            .param(it)
                            .query((row, n) -> Optional.ofNullable(row.getString(1)))
                            .optional()
                            .flatMap(path -> path))
                    .orElse(null);
        }
    }

    /** The page of a document, and the year's pages that list documents. */
    private Optional<DisplayedRecords> summary(String page) {
        return YearDocuments.initiative(page)
                .map(it -> new DisplayedRecords(
                        AuditStream.initiative(it),
                        Set.of(PAPER),
                        differs -> differs.path() != null
                                && (differs.path().equals(page)
                                        || differs.path().startsWith(page + "/"))));
    }
}
