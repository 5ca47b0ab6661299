package org.hito.identity.provider;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares people who arrive through an identity provider. */
@Component
class NewcomerRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("newcomer", "newcomer")
                .events(
                        "identity.account-joined",
                        "identity.account-left",
                        "identity.newcomer-let-in",
                        "identity.newcomer-turned-away",
                        "identity.person-came")
                .address("/newcomers/{id}")
                .titledBy("name"));
    }
}
