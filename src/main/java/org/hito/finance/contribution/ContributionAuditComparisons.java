package org.hito.finance.contribution;

import java.util.List;
import java.util.Map;
import org.hito.annulment.Annulments;
import org.hito.audit.Comparison;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.ledger.LedgerEntry;

/**
 * Detects tampering by comparing the stored changes and annulments of pledges, receipts and expenses with their audit
 * entries.
 */
final class ContributionAuditComparisons {

    private static final String PAGE = "/contributions/{id}";
    private static final String ID = "contribution";

    private static final Map<String, PledgeChange.Kind> KINDS = Map.of(
            FinanceAuditEvents.CONTRIBUTION_CORRECTED, PledgeChange.Kind.CORRECTED,
            SharedAuditEvents.CONTRIBUTION_RESCHEDULED, PledgeChange.Kind.RESCHEDULED,
            FinanceAuditEvents.CONTRIBUTION_WRITTEN_OFF, PledgeChange.Kind.WRITTEN_OFF,
            FinanceAuditEvents.CONTRIBUTION_AMENDED, PledgeChange.Kind.AMENDED,
            FinanceAuditEvents.APPLICATION_AWARDED, PledgeChange.Kind.AWARDED,
            FinanceAuditEvents.APPLICATION_REFUSED, PledgeChange.Kind.REFUSED);

    private ContributionAuditComparisons() {}

    static List<Comparison> of(AuditedRows rows) {
        return List.of(
                changes(rows),
                annulled(
                        rows,
                        Contribution.TYPE,
                        FinanceAuditEvents.CONTRIBUTION_ANNULLED,
                        "id AS page FROM contribution"),
                annulled(
                        rows,
                        PledgeChange.WRITE_OFF,
                        FinanceAuditEvents.CONTRIBUTION_WRITE_OFF_ANNULLED,
                        "contribution AS page FROM contribution_change"),
                annulled(
                                rows,
                                LedgerEntry.TYPE,
                                SharedAuditEvents.CONTRIBUTION_MOVEMENT_ANNULLED,
                                "contribution AS page FROM contribution_movement")
                        .listedBy(Annulments.RECORD));
    }

    private static Comparison annulled(AuditedRows rows, String type, String event, String pageAndTable) {
        return Annulments.comparison(rows, type, event, PAGE, ID, "SELECT id, " + pageAndTable);
    }

    private static Comparison changes(AuditedRows rows) {
        return new Comparison(
                ID,
                KINDS.keySet(),
                List.of("change", ID),
                List.of(
                        Comparison.STATUS,
                        "changedOn",
                        "writtenOff",
                        "changedTerms",
                        "amountBefore",
                        "dueBefore",
                        "termsBefore",
                        "purposeBefore",
                        "signedBefore",
                        "untilBefore",
                        "grounds",
                        "recordedAt",
                        Comparison.AUTHOR),
                Comparison.Match.LAST,
                rows.of(PAGE, ID, """
                        SELECT x.id AS change, x.contribution, c.initiative, x.kind AS status, x.day AS "changedOn",
                          x.written_off AS "writtenOff", x.amount_before AS "amountBefore", x.due_before AS "dueBefore",
                          to_jsonb(x.fields)::text AS "changedTerms:json",
                          x.purpose_before AS "purposeBefore", x.signed_before AS "signedBefore", x.until_before AS "untilBefore",
                          x.terms_before AS "termsBefore", x.grounds, x.at AS "recordedAt", x.person AS actor
                        FROM contribution_change x JOIN contribution c ON c.id = x.contribution
                        """),
                (event, value) -> event.equals(value)
                        ? String.valueOf(KINDS.get(event))
                        : Comparison.Reading.unlessErased(event, value));
    }
}
