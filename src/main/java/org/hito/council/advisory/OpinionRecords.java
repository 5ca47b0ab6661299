package org.hito.council.advisory;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.EVIDENCE;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.SearchScope;
import org.hito.audit.record.Searchable;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.council.item.SubmittedDocuments;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Declares how consultations of advisory councils, and the advisers' opinions, are audited, searched and retained. */
@Component
class OpinionRecords implements RecordDeclaration {

    private static final String PAGE = "/opinions/{id}";
    private static final String OPINION = "opinion";
    private static final String CONSULTATION = "consultation";
    private static final String REQUEST = "request";
    private static final String GROUNDS = "grounds";
    private static final String ASKED_AT = "askedAt";
    private static final String DEADLINE = "deadline";
    private static final String INSTITUTIONS = "institutions";
    private static final String POSTS = "posts";
    private static final String PAPERS = "papers";

    private final AuditedRows rows;
    private final Consultations consultations;
    private final ItemVisibilitySql matters;

    OpinionRecords(AuditedRows rows, Consultations consultations, ItemVisibilitySql matters) {
        this.rows = rows;
        this.consultations = consultations;
        this.matters = matters;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("opinion-request", "council_opinion_request")
                .searchable(Searchable.of("opinion", "council_opinion_request it", "it.title", "/opinions/{it.id}")
                        .visibleIf(this::visible))
                .parts("council_opinion")
                .readableBy(READERS)
                .events(
                        CouncilAuditEvents.CONSULTATION_CLOSED_WITHOUT,
                        CouncilAuditEvents.CONSULTATION_CLOSED,
                        CouncilAuditEvents.CONSULTATION_DEADLINE_MOVED,
                        CouncilAuditEvents.OPINION_GIVEN,
                        CouncilAuditEvents.OPINIONS_ASKED)
                .processes(READERS, "advisory-opinion")
                .retainedAs(DECISIONS)
                .ownedBy("initiative")
                .page("/opinions/{id}")
                .titledBy("title")
                .linkedBy("request", 40, consultations::visible)
                .shownOn(PageContent.compared(
                        "/opinions/{id}",
                        "SELECT 'initiative:' || initiative, id::text FROM council_opinion_request WHERE id = :id"))
                .shownOn(PageContent.initiative("/initiatives/{id}", "opinion"))
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                OPINION,
                                Set.of(CouncilAuditEvents.OPINION_GIVEN),
                                List.of(REQUEST, "seat"),
                                List.of(OPINION, GROUNDS, "institution", "post", "givenAt", AUTHOR),
                                Match.LAST,
                                of("""
                                        SELECT o.request, o.seat, r.initiative, o.opinion, o.grounds, o.institution, o.post, o.given_at AS "givenAt",
                                          o.person AS actor
                                        FROM council_opinion o JOIN council_opinion_request r ON r.id = o.request
                                        WHERE o.opinion IS NOT NULL OR o.grounds IS NOT NULL OR o.given_at IS NOT NULL
                                        """))
                        .since("givenAt", "post"),
                new Comparison(
                        CONSULTATION,
                        Set.of(CouncilAuditEvents.OPINIONS_ASKED),
                        List.of(REQUEST),
                        List.of("body", "project", "title", "text", "advisers"),
                        Match.LAST,
                        of("""
                                SELECT id AS request, initiative, body, project, title, text, (SELECT coalesce(jsonb_agg(o.person ORDER BY o.person), '[]')
                                  FROM council_opinion o WHERE o.request = r.id) AS "advisers:json" FROM council_opinion_request r
                                """),
                        (event, value) -> sorted(value)),
                new Comparison(
                                CONSULTATION,
                                Set.of(CouncilAuditEvents.OPINIONS_ASKED),
                                List.of(REQUEST),
                                List.of(ASKED_AT, PAPERS, EVIDENCE),
                                Match.COPY,
                                rows.of(PAGE, REQUEST, """
                                        SELECT id AS request, initiative, asked_at AS "askedAt", papers AS "papers:json" FROM council_opinion_request
                                        """, OpinionRecords::given))
                        .since(ASKED_AT, PAPERS),
                new Comparison(
                                CONSULTATION,
                                Set.of(CouncilAuditEvents.OPINIONS_ASKED),
                                List.of(REQUEST),
                                List.of(INSTITUTIONS, POSTS),
                                Match.COPY,
                                of("""
                                        SELECT id AS request, initiative, (SELECT coalesce(jsonb_agg(o.institution ORDER BY o.person::text COLLATE "C"), '[]')
                                          FROM council_opinion o WHERE o.request = r.id) AS "institutions:json",
                                          (SELECT coalesce(jsonb_agg(coalesce(o.post, '') ORDER BY o.person::text COLLATE "C"), '[]')
                                          FROM council_opinion o WHERE o.request = r.id) AS "posts:json" FROM council_opinion_request r
                                        """))
                        .since(INSTITUTIONS, POSTS),
                new Comparison(
                                CONSULTATION,
                                Set.of(
                                        CouncilAuditEvents.OPINIONS_ASKED,
                                        CouncilAuditEvents.CONSULTATION_DEADLINE_MOVED),
                                List.of(REQUEST),
                                List.of(DEADLINE),
                                Match.COPY,
                                of("SELECT id AS request, initiative, deadline FROM council_opinion_request"))
                        .since(DEADLINE),
                new Comparison(
                                CONSULTATION,
                                Set.of(
                                        CouncilAuditEvents.CONSULTATION_CLOSED,
                                        CouncilAuditEvents.CONSULTATION_CLOSED_WITHOUT),
                                List.of(REQUEST),
                                List.of("consultationEnd", GROUNDS, "closedAt"),
                                Match.LAST,
                                of("""
                                        SELECT id AS request, initiative, ended_by AS "consultationEnd", grounds, closed_at AS "closedAt"
                                        FROM council_opinion_request WHERE closed_at IS NOT NULL
                                        """))
                        .since("closedAt"),
                new Comparison(
                        CONSULTATION,
                        Set.of(CouncilAuditEvents.CONSULTATION_CLOSED, CouncilAuditEvents.CONSULTATION_CLOSED_WITHOUT),
                        List.of(REQUEST),
                        List.of(AUTHOR),
                        Match.COPY,
                        of("""
                                SELECT id AS request, initiative, closed_by AS actor FROM council_opinion_request
                                WHERE closed_by IS NOT NULL OR ended_by = 'DIRECTOR'
                                """)));
    }

    private static @Nullable Object sorted(@Nullable Object logged) {
        return logged instanceof List<?> all
                ? all.stream().map(String::valueOf).sorted().toList()
                : logged;
    }

    private Rows of(String query) {
        return rows.of(PAGE, REQUEST, query);
    }

    /** Entries from earlier versions have only each document's name and hash. */
    private static void given(Map<String, @Nullable Object> request) {
        Map<String, @Nullable Object> hashesByName = new LinkedHashMap<>();
        if (request.get(PAPERS) instanceof List<?> documents) {
            for (Object it : documents) {
                if (it instanceof Map<?, ?> document) {
                    hashesByName.put(String.valueOf(document.get("name")), document.get("sha256"));
                }
            }
        }
        request.put(EVIDENCE, hashesByName);
        request.put(PAPERS, SubmittedDocuments.fromStored(request.get(PAPERS)));
    }

    /** The rule of {@link Consultations#visible} as SQL. */
    private String visible(SearchScope scope) {
        String recused = matters.recused(scope);
        return """
                %1$s OR (it.closed_at IS NULL OR (SELECT %3$s FROM council_item i WHERE i.initiative = it.initiative AND CASE
                    WHEN it.phase IS NOT NULL THEN i.type = 'MILESTONE' AND i.phase = it.phase
                    WHEN it.project IS NOT NULL THEN i.project = it.project
                    ELSE i.type = 'ANNUAL_PLAN' AND i.submitted_at >= it.asked_at END ORDER BY i.submitted_at, i.id LIMIT 1) IS NOT TRUE)
                AND (EXISTS (SELECT 1 FROM council_opinion a WHERE a.request = it.id AND a.person = :person)
                OR cardinality(:bodies) > 0 AND (
                  SELECT CASE WHEN n.body = ANY (:bodies) THEN it.closed_at IS NOT NULL AND NOT %2$s
                    AND (SELECT %3$s FROM council_item i WHERE i.initiative = n.id AND i.submitted_at >= it.asked_at
                         ORDER BY i.submitted_at, i.id LIMIT 1) IS NOT TRUE
                    AND (SELECT %3$s FROM council_item i WHERE i.initiative = n.id AND i.submitted_at >= it.asked_at AND i.type = 'MILESTONE'
                         ORDER BY i.submitted_at, i.id LIMIT 1) IS NOT TRUE
                    AND (it.project IS NULL OR EXISTS (SELECT 1 FROM council_round r JOIN council_item i ON i.id = r.item
                                                       WHERE i.project = it.project AND i.body = ANY (:bodies)))
                  ELSE n.advisory_body = ANY (:bodies) END FROM initiative n WHERE n.id = it.initiative))
                """.formatted(
                        scope.worksIn("it.initiative"), ItemVisibilitySql.recusedFromLatest("n.id", recused), recused);
    }
}
