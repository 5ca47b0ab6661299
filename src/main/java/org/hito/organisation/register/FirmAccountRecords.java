package org.hito.organisation.register;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.MergedOrganisationIds;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.IdentityAuditEvents;
import org.hito.platform.AsOfTime;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the tamper check that compares the firm of each user account with the audit log. It matters because an account
 * can read the data of its firm.
 */
@Component
class FirmAccountRecords implements RecordDeclaration {

    private static final String FIRM = "organisation";

    private final AuditedRows rows;
    private final JdbcClient jdbc;

    FirmAccountRecords(AuditedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("firm-account").comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        // People always show their current state, even with an as-of date.
        return AsOfTime.read() != null
                ? List.of()
                : List.of(
                        firms("SELECT id AS person, organisation FROM person"),
                        // Also compares the value that pages show, including past ones, if it differs.
                        firms("""
                                SELECT p.id AS person, a.organisation FROM person p LEFT JOIN person_access a ON a.person = p.id
                                WHERE a.organisation IS DISTINCT FROM p.organisation
                                """));
    }

    private Comparison firms(String where) {
        return new Comparison(
                        "account",
                        Set.of(
                                IdentityAuditEvents.PERSON_ADDED,
                                IdentityAuditEvents.FIRM_ACCOUNT_OPENED,
                                IdentityAuditEvents.FIRM_ACCOUNT_CHANGED),
                        List.of("person"),
                        List.of(FIRM),
                        Match.COPY,
                        rows.of("/people/{id}", "person", where),
                        new MergedOrganisationIds(jdbc))
                .since(FIRM);
    }
}
