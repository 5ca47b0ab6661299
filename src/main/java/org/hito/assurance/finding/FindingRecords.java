package org.hito.assurance.finding;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.AUDITORS;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Declares how auditors' findings and their answers are audited, searched and reported. */
@Component
class FindingRecords implements RecordDeclaration {

    private static final String FINDING = "finding";
    private static final String TEXT = "text";
    private static final String WORDS = "words";

    private final AuditedRows rows;
    private final People people;

    FindingRecords(AuditedRows rows, People people) {
        this.rows = rows;
        this.people = people;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("finding", "finding")
                .searchable(Searchable.of("finding", "finding it", "it.title", "/findings/{it.id}")
                        .withoutInitiative()
                        .visibleIf(scope -> FindingTable.OWN))
                .liveTable(FindingLiveTable.of())
                .parts("finding_step", "finding_handover")
                .events(
                        AssuranceAuditEvents.FINDING_ANSWERED,
                        AssuranceAuditEvents.FINDING_CLOSED,
                        AssuranceAuditEvents.FINDING_HANDED_ON,
                        AssuranceAuditEvents.FINDING_RETURNED,
                        AssuranceAuditEvents.FINDING_REVIEW_TAKEN,
                        AssuranceAuditEvents.FINDING_WRITTEN)
                .processes(AUDITORS, "audit-finding")
                .page("/findings/{id}")
                .titledBy("title")
                .linkedBy("finding", 10, it -> people.require(Role.AUDITOR))
                .shownOn(this::summary)
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                FINDING,
                                Set.of(AssuranceAuditEvents.FINDING_WRITTEN),
                                List.of(FINDING),
                                List.of("number", TEXT, WORDS, "entry", "person", "due", AUTHOR, "setAt"),
                                Match.LAST,
                                of("""
                                        SELECT id AS finding, number, title AS text, words, entry, owner AS person, due, writer AS actor,
                                          written_at AS "setAt" FROM finding
                                        """),
                                FindingRecords::unlessErased)
                        .since(TEXT, WORDS, "setAt"),
                new Comparison(
                                FINDING,
                                Set.of(
                                        AssuranceAuditEvents.FINDING_ANSWERED,
                                        AssuranceAuditEvents.FINDING_RETURNED,
                                        AssuranceAuditEvents.FINDING_CLOSED),
                                List.of(FINDING),
                                List.of(STATUS, WORDS, AUTHOR, "givenAt"),
                                Match.EACH,
                                of("""
                                        SELECT finding, 'finding.' || lower(act) AS status, words, person AS actor, at AS "givenAt" FROM finding_step
                                        """),
                                FindingRecords::unlessErased)
                        .since(WORDS, "givenAt"),
                new Comparison(
                        FINDING,
                        Set.of(AssuranceAuditEvents.FINDING_HANDED_ON),
                        List.of(FINDING),
                        List.of("person", "due", AUTHOR, "givenAt"),
                        Match.EACH,
                        of("""
                                SELECT finding, owner AS person, due, given_by AS actor, at AS "givenAt" FROM finding_handover
                                """)),
                new Comparison(
                        FINDING,
                        Set.of(
                                AssuranceAuditEvents.FINDING_WRITTEN,
                                AssuranceAuditEvents.FINDING_ANSWERED,
                                AssuranceAuditEvents.FINDING_RETURNED,
                                AssuranceAuditEvents.FINDING_CLOSED),
                        List.of(FINDING),
                        List.of(STATUS),
                        Match.LAST,
                        of("""
                                SELECT id AS finding, coalesce((SELECT 'finding.' || lower(act) FROM finding_step s WHERE s.finding = f.id
                                  ORDER BY ordinal DESC LIMIT 1), 'finding.written') AS status FROM finding f
                                """)));
    }

    private Rows of(String query) {
        return rows.of("/findings/{id}", FINDING, query);
    }

    /** Text of an erased person is removed from both the table and the audit log, so it is not compared. */
    private static @Nullable Object unlessErased(String event, @Nullable Object value) {
        return ErasureTerms.areMarkedIn(value) ? UNTOLD : value;
    }

    /** Only auditors get the summary. Others see only their own findings, and it would reveal the rest. */
    private Optional<DisplayedRecords> summary(String page) {
        return page.equals("/findings") && people.current().has(Role.AUDITOR)
                ? Optional.of(new DisplayedRecords(AuditStream.SYSTEM, Set.of(FINDING)))
                : Optional.empty();
    }
}
