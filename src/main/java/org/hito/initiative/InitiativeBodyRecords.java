package org.hito.initiative;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.hito.audit.AuditEntry;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/**
 * Adds the ids of an initiative's deciding and advisory councils to audit entries, and compares the stored ids with the
 * audit log to detect tampering.
 */
@Component
public class InitiativeBodyRecords implements RecordDeclaration {

    static final String DECIDES = "decidingBody";
    static final String ADVISES = "advisoryBody";

    private final AuditedRows rows;

    InitiativeBodyRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("initiative-bodies").comparedBy(this::comparisons));
    }

    /** Adds both bodies to an audit entry whose event may have changed them. */
    public static AuditEntry withBodies(AuditEntry entry, Initiative now) {
        return entry.with(DECIDES, Objects.toString(now.body(), null))
                .with(ADVISES, Objects.toString(now.advisoryBody(), null));
    }

    private List<Comparison> comparisons() {
        return List.of(new Comparison(
                        "initiative",
                        Set.of(
                                SharedAuditEvents.INITIATIVE_REGISTERED,
                                SharedAuditEvents.COUNCIL_BODY_NAMED,
                                SharedAuditEvents.INITIATIVE_CONFIRMATION_ASKED),
                        List.of(),
                        List.of(DECIDES, ADVISES),
                        Match.COPY,
                        rows.of("/initiatives/{id}", "initiative", """
                                SELECT id AS initiative, body AS "decidingBody", advisory_body AS "advisoryBody" FROM initiative
                                """))
                .since(DECIDES, ADVISES));
    }
}
