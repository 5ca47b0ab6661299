package org.hito.operation.agreement;

import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.operation.OperationAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record types of the members' agreement and its signatures. A signature never changes, not even when
 * organisations are merged.
 */
@Component
class AgreementRecords implements RecordDeclaration {

    private final AuditedRows rows;

    AgreementRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("agreement", "operation_agreement")
                .notSearchable("An initiative has one agreement, which has no name")
                .parts("operation_signature")
                .comparedBy(this::comparisons)
                .readableBy(READERS)
                .events(OperationAuditEvents.AGREEMENT_SIGNED, OperationAuditEvents.AGREEMENT_WRITTEN)
                .retainedAs(DECISIONS)
                .keepsOrganisation("operation_signature.organisation")
                .listedOn("/initiatives/{id}/agreement")
                .files(PageFiles.of(
                        "/initiatives/{id}/agreement",
                        "SELECT initiative AS id, initiative, evidence AS files FROM operation_signature")));
    }

    private List<Comparison> comparisons() {
        return List.of(
                compared(
                        OperationAuditEvents.AGREEMENT_WRITTEN,
                        List.of("version"),
                        List.of("text", Comparison.AUTHOR),
                        "SELECT initiative, version, text, person AS actor FROM operation_agreement"),
                compared(
                        OperationAuditEvents.AGREEMENT_SIGNED,
                        List.of("version", "organisation"),
                        List.of("signer", "signedOn", "onPaper", Comparison.AUTHOR),
                        """
                        SELECT initiative, version, organisation, signer, signed_on AS "signedOn", on_paper AS "onPaper",
                          person AS actor
                        FROM operation_signature
                        """));
    }

    private Comparison compared(String event, List<String> ids, List<String> fields, String query) {
        return new Comparison(
                        "agreement",
                        Set.of(event),
                        ids,
                        fields,
                        Match.LAST,
                        rows.of("/initiatives/{id}/agreement", "initiative", query),
                        Reading::unlessErased)
                .since(fields.toArray(String[]::new))
                .alwaysEntered();
    }
}
