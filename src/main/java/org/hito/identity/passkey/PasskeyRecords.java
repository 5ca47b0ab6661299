package org.hito.identity.passkey;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.IdentityAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record type (entity metadata) for passkeys. */
@Component
class PasskeyRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("passkey", "passkey")
                .notCompared("passkeys", "Credentials are never logged. Adding and removing one is.")
                .events(
                        IdentityAuditEvents.PASSKEY_ADDED,
                        IdentityAuditEvents.PASSKEY_REMOVED,
                        IdentityAuditEvents.PASSKEYS_TAKEN));
    }
}
