package org.hito.council.decision;

import static org.hito.audit.Comparison.UNTOLD;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.platform.AsOfTime;
import org.springframework.stereotype.Component;

/**
 * Declares the tamper check that compares voters' names with the names in each vote's own audit entries. Name changes are
 * logged in the system audit stream, which the exported proof of a decision does not include.
 */
@Component
class VoterRecords implements RecordDeclaration {

    private static final Set<String> CAST = Stream.of(
                    CouncilAuditWriter.CAST, CouncilAuditWriter.CHOSEN, Set.of(CouncilAuditEvents.SECRET_BALLOT_CAST))
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    private final AuditedRows rows;

    VoterRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("voter").comparedBy(this::comparisons));
    }

    /** If a voter was renamed later, the name at the time of the vote is the old name in the first rename after it. */
    private List<Comparison> comparisons() {
        return AsOfTime.read() != null
                ? List.of()
                : List.of(new Comparison(
                                "ballot",
                                CAST,
                                List.of("round", "seat"),
                                List.of("voter"),
                                Match.COPY,
                                rows.of("/rounds/{id}", "round", """
                                        WITH renamed AS MATERIALIZED (
                                          SELECT d ->> 'person' AS person, e.at, d -> 'displayName' ->> 'before' AS was
                                          FROM audit_entry e JOIN audit_value v USING (stream, seq) CROSS JOIN LATERAL audit_readable(v.data) d
                                          WHERE e.stream = 'system' AND e.event = 'identity.person-changed' AND jsonb_exists(d, 'displayName'))
                                        SELECT * FROM (SELECT b.round, b.seat, i.initiative, i.body, coalesce(
                                            (SELECT r.was FROM renamed r WHERE r.person = b.person::text AND r.at > coalesce(b.changed_at, b.cast_at)
                                              ORDER BY r.at LIMIT 1), p.display_name) AS voter
                                          FROM council_ballot b JOIN person p ON p.id = b.person JOIN council_round r ON r.id = b.round
                                            JOIN council_item i ON i.id = r.item) called
                                        WHERE position('%s' IN voter) = 0
                                        """.formatted(ErasureTerms.MARK)),
                                (event, name) -> ErasureTerms.areMarkedIn(name) ? UNTOLD : name)
                        .since("voter")
                        .repeating());
    }
}
