package org.hito.organisation.merge;

import static org.hito.audit.record.ReadRule.AUDITORS;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.organisation.OrganisationAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record type and audit events for merges of duplicate organisations. Possible duplicates are computed again
 * after each merge.
 */
@Component
class MergeRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("merge", "organisation_alike")
                .notCompared(
                        "suggested duplicates of organisations",
                        "They are computed from the register. Merges are compared.")
                .parts("organisation_uncompared")
                .readableBy(READERS)
                .events(OrganisationAuditEvents.LEFT_OUT, OrganisationAuditEvents.MERGED)
                .events(AUDITORS, OrganisationAuditEvents.ORGANISATIONS_MERGED)
                .keepsOrganisation("one", "other", "organisation_uncompared.organisation"));
    }
}
