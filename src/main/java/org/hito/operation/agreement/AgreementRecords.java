package org.hito.operation.agreement;

import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the cooperation agreement and its signatures. A signature never changes, not even in a merge. */
@Component
class AgreementRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("agreement", "operation_agreement")
                .notSearchable("An initiative has one agreement, which has no name")
                .parts("operation_signature")
                .readableBy(READERS)
                .events("operation.agreement-signed", "operation.agreement-written")
                .retainedAs(DECISIONS)
                .keepsOrganisation("operation_signature.organisation")
                .listedOn("/initiatives/{id}/agreement")
                .files(PageFiles.of(
                        "/initiatives/{id}/agreement",
                        "SELECT initiative AS id, initiative, evidence AS files FROM operation_signature")));
    }
}
