package org.hito.identity.provider;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.IdentityAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record type (entity metadata) for people who signed in at an identity provider and have no Hito account yet. */
@Component
class NewcomerRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("newcomer", "newcomer")
                .notCompared(
                        "people who wait to be let in", "They have no access. The account that they get is compared.")
                .events(
                        IdentityAuditEvents.ACCOUNT_JOINED,
                        IdentityAuditEvents.ACCOUNT_LEFT,
                        IdentityAuditEvents.NEWCOMER_LET_IN,
                        IdentityAuditEvents.NEWCOMER_TURNED_AWAY,
                        IdentityAuditEvents.PERSON_CAME)
                .address("/newcomers/{id}")
                .titledBy("name"));
    }
}
