package org.hito.creation.phase;

import java.util.List;
import java.util.Set;
import org.hito.annulment.Annulments;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.creation.CreationAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the audit entries written when an initiative is annulled (entered by mistake) or marked as only a trial. */
@Component
class ExclusionRecords implements RecordDeclaration {

    static final String REASON = "exclusion";
    static final String INITIATIVE = "ofInitiative";

    private static final String PAGE = "/initiatives/{id}";

    private final AuditedRows rows;

    ExclusionRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("initiative-exclusion")
                .readableBy(ReadRule.READERS)
                .events(CreationAuditEvents.INITIATIVE_ANNULLED, CreationAuditEvents.MARKED_AS_TRIAL)
                .with(PublishedEvents.of("initiative", "/initiatives/{initiative}")
                        .on("annulled", CreationAuditEvents.INITIATIVE_ANNULLED)
                        .on("marked-as-trial", CreationAuditEvents.MARKED_AS_TRIAL))
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        "initiative",
                        Set.of(CreationAuditEvents.INITIATIVE_ANNULLED, CreationAuditEvents.MARKED_AS_TRIAL),
                        List.of(),
                        List.of(REASON),
                        Comparison.Match.LAST,
                        rows.of(PAGE, "initiative", "SELECT id AS initiative, exclusion FROM initiative")),
                Annulments.comparison(
                        rows,
                        InitiativeExcluder.TYPE,
                        CreationAuditEvents.INITIATIVE_ANNULLED,
                        PAGE,
                        INITIATIVE,
                        "SELECT id, id AS page FROM initiative"));
    }
}
