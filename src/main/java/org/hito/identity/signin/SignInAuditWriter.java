package org.hito.identity.signin;

import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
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
        return record(IdentityAuditEvents.SIGNED_IN, person);
    }

    @Transactional
    public boolean signedInBy(UUID person, String provider) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.SIGNED_IN_BY)
                .with("person", person.toString())
                .with("provider", provider));
        return true;
    }

    @Transactional
    public void signedOut(UUID person) {
        record(IdentityAuditEvents.SIGNED_OUT, person);
    }

    @Transactional
    public void failed(@Nullable UUID person, String address) {
        from(IdentityAuditEvents.SIGN_IN_FAILED, person, address);
    }

    @Transactional
    public void throttled(@Nullable UUID person, String address) {
        from(IdentityAuditEvents.SIGN_IN_THROTTLED, person, address);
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
