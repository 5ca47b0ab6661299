package org.hito.firms.commitment;

import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.record.ReadRule.TEAM;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.EntryLinks;
import org.hito.audit.record.EntryLinks.Link;
import org.hito.audit.record.MergedOrganisationIds;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.platform.sql.Cursor;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for what organisations promise to an initiative, and for whether they kept
 * those commitments.
 */
@Component
class CommitmentRecords implements RecordDeclaration {

    private static final String COMMITMENT = "commitment";
    private static final String ORGANISATION = "organisation";
    private static final List<String> MADE =
            List.of("kind", "description", "hours", "amount", "currency", "signatory", "until");
    private static final Map<String, String> KEPT = Map.of(
            SharedAuditEvents.COMMITMENT_KEPT, "KEPT",
            SharedAuditEvents.COMMITMENT_PARTLY_KEPT, "PARTLY_KEPT",
            SharedAuditEvents.COMMITMENT_NOT_KEPT, "NOT_KEPT");

    private final AuditedRows rows;
    private final JdbcClient jdbc;
    private final History history;

    CommitmentRecords(AuditedRows rows, JdbcClient jdbc, History history) {
        this.rows = rows;
        this.jdbc = jdbc;
        this.history = history;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("commitment", "actor_commitment")
                .searchable(Searchable.of(
                        "commitment",
                        "(SELECT * FROM actor_commitment WHERE NOT dropped) it",
                        "it.description",
                        "/initiatives/{it.initiative}/commitments"))
                .parts("business_commitment_result")
                .readableBy(TEAM)
                .events(
                        OrganisationAuditEvents.COMMITMENT_DROPPED,
                        OrganisationAuditEvents.COMMITMENT_RECORDED,
                        SharedAuditEvents.COMMITMENT_KEPT,
                        SharedAuditEvents.COMMITMENT_NOT_KEPT,
                        SharedAuditEvents.COMMITMENT_PARTLY_KEPT)
                .processes(TEAM, "commitment-check")
                .page("/commitments/{id}")
                .titledByNameOf("actor", "actor")
                .otherLinks(this::links)
                .shownOn(PageContent.compared("/initiatives/{id}/commitments", """
                                SELECT 'initiative:' || a.initiative, a.organisation::text
                                FROM actor_commitment c JOIN actor a ON a.id = c.actor WHERE c.initiative = :id
                                """, "organisation"))
                .comparedBy(this::comparisons));
    }

    /**
     * A result links to its commitment, and to the earlier result that it corrects. Anyone who can read the entry can open
     * both.
     */
    private List<Link> links(HistoryEntry entry) {
        AuditStream stream = new AuditStream(entry.stream());
        Optional<UUID> commitment = EntryLinks.id(entry, COMMITMENT);
        if (!KEPT.containsKey(entry.event())
                || commitment.isEmpty()
                || stream.initiative().isEmpty()) {
            return List.of();
        }
        String id = commitment.get().toString();
        String initiative = "/initiatives/" + stream.initiative().get();
        List<Link> links =
                new ArrayList<>(List.of(new Link("commitments", initiative + "/commitments#commitment-" + id)));
        history
                .about(
                        stream,
                        Map.of(id, COMMITMENT),
                        Set.of(),
                        true,
                        Cursor.of(entry.seq()).encoded(),
                        1)
                .items()
                .stream()
                .filter(it -> KEPT.containsKey(it.event()))
                .forEach(it -> links.add(new Link("corrected", initiative + "/history/" + it.seq())));
        return links;
    }

    private List<Comparison> comparisons() {
        return List.of(
                made(OrganisationAuditEvents.COMMITMENT_RECORDED, ""),
                made(OrganisationAuditEvents.COMMITMENT_DROPPED, " WHERE dropped"),
                // a dropped commitment has no organisation once its participant has left
                new Comparison(
                                COMMITMENT,
                                Set.of(OrganisationAuditEvents.COMMITMENT_RECORDED),
                                List.of(COMMITMENT),
                                List.of(ORGANISATION),
                                Match.COPY,
                                of("""
                                        SELECT c.id AS commitment, c.initiative, a.organisation
                                        FROM actor_commitment c LEFT JOIN actor a ON a.id = c.actor WHERE c.actor IS NOT NULL OR NOT c.dropped
                                        """),
                                new MergedOrganisationIds(jdbc))
                        .since(ORGANISATION),
                new Comparison(
                        COMMITMENT,
                        KEPT.keySet(),
                        List.of(COMMITMENT),
                        List.of(STATUS, "hours", "amount", "words"),
                        Match.EACH,
                        of("""
                                SELECT r.commitment, c.initiative, r.hours, r.amount, r.words,
                                  CASE r.kept WHEN 'YES' THEN 'KEPT' WHEN 'PARTLY' THEN 'PARTLY_KEPT' WHEN 'NO' THEN 'NOT_KEPT' ELSE r.kept END AS status
                                FROM business_commitment_result r JOIN actor_commitment c ON c.id = r.commitment ORDER BY r.number
                                """),
                        (event, value) -> event.equals(value) ? KEPT.get(event) : value));
    }

    /** The entries have no commitment id, so each row must match one of the entries of its initiative. */
    private Comparison made(String event, String which) {
        return new Comparison(
                        COMMITMENT,
                        Set.of(event),
                        List.of(),
                        MADE,
                        Match.EACH,
                        of(
                                "SELECT initiative, kind, description, hours_per_month AS hours, amount, currency, signatory, until FROM actor_commitment"
                                        + which))
                .since("hours", "amount", "currency", "signatory", "until");
    }

    private Rows of(String query) {
        return rows.of("/initiatives/{id}/commitments", "initiative", query);
    }
}
