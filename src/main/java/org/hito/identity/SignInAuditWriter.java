package org.hito.identity;

import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Writes the audit entries for sign-ins and sign-outs. An unknown username is not stored, because it may be a password. */
@Component
class SignInAuditWriter {

    private final AuditLog auditLog;

    SignInAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    @Transactional
    public Void signedIn(UUID person) {
        return record("identity.signed-in", person);
    }

    @Transactional
    public boolean signedInBy(UUID person, String provider) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, "identity.signed-in-by")
                .with("person", person.toString())
                .with("provider", provider));
        return true;
    }

    @Transactional
    public void signedOut(UUID person) {
        record("identity.signed-out", person);
    }

    @Transactional
    public void failed(@Nullable UUID person, String address) {
        from("identity.sign-in-failed", person, address);
    }

    @Transactional
    public void throttled(@Nullable UUID person, String address) {
        from("identity.sign-in-throttled", person, address);
    }

    private void from(String event, @Nullable UUID person, String address) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, event)
                .with("person", person == null ? null : person.toString())
                .with("origin", address));
    }

    @SuppressWarnings("NullAway") // Void has no other value
    private Void record(String event, @Nullable UUID person) {
        auditLog.record(
                AuditEntry.of(AuditStream.SYSTEM, event).with("person", person == null ? null : person.toString()));
        return null;
    }
}
