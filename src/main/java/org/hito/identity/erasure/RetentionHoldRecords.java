package org.hito.identity.erasure;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.UNTOLD;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Row;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.IdentityAuditEvents;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for legal holds, which block the erasure of personal data. It also
 * declares the audit event of an erasure.
 */
@Component
class RetentionHoldRecords implements RecordDeclaration {

    private static final String HOLD = "hold";
    private static final String GROUNDS = "grounds";
    private static final String ALL = "/retention";
    private static final PagePath ERASURE = new PagePath("/people/{id}/erasure");

    private final AuditedRows rows;

    RetentionHoldRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("hold", "keeping_hold")
                .events(IdentityAuditEvents.DATA_ERASED, IdentityAuditEvents.HOLD_LIFTED, IdentityAuditEvents.HOLD_SET)
                .shownOn(this::summary)
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                HOLD,
                                Set.of(IdentityAuditEvents.HOLD_SET),
                                List.of(HOLD),
                                List.of("person", GROUNDS, AUTHOR, "setAt"),
                                Match.LAST,
                                listed(
                                        "SELECT id AS hold, about AS person, grounds, set_by AS actor, set_at AS \"setAt\" FROM keeping_hold"),
                                RetentionHoldRecords::auditedValue)
                        .since(GROUNDS, "setAt"),
                new Comparison(
                                HOLD,
                                Set.of(IdentityAuditEvents.HOLD_LIFTED),
                                List.of(HOLD),
                                List.of(GROUNDS, AUTHOR, "settledAt"),
                                Match.LAST,
                                listed("""
                                        SELECT id AS hold, lifted_for AS grounds, lifted_by AS actor, lifted_at AS "settledAt" FROM keeping_hold
                                        WHERE lifted_at IS NOT NULL
                                        """),
                                RetentionHoldRecords::auditedValue)
                        .since(GROUNDS, "settledAt"));
    }

    /** Skips values with erased text, which is gone from both the row and the audit entry. */
    private static @Nullable Object auditedValue(String event, @Nullable Object value) {
        return ErasureTerms.areMarkedIn(value) ? UNTOLD : value;
    }

    /** All holds link to the same list page. */
    private Rows listed(String query) {
        Rows all = rows.of("/retention/holds/{id}", HOLD, query);
        return () -> all.all().stream()
                .map(it -> new Row(it.stream(), it.values(), ALL))
                .toList();
    }

    private Optional<DisplayedRecords> summary(String page) {
        return AsOfTime.read() == null
                        && (page.equals(ALL) || ERASURE.thing(page).isPresent())
                ? Optional.of(new DisplayedRecords(AuditStream.SYSTEM, Set.of(HOLD)))
                : Optional.empty();
    }
}
