package org.hito.audit;

import java.util.Set;
import java.util.function.Consumer;
import org.hito.platform.lock.InitiativeLocks;
import org.springframework.stereotype.Component;

/** Checks that whoever writes to an initiative's audit stream has its lock (ADR 23). */
@Component
class LockedStreamCheck implements Consumer<AuditEntry> {

    /** Refusals, exports and rehearsals change nothing, and so wait for nobody. */
    private static final Set<String> UNLOCKED = Set.of(
            SharedAuditEvents.CONTRIBUTION_RECEIPT_REFUSED,
            SharedAuditEvents.CONTRIBUTION_SPENDING_REFUSED,
            SharedAuditEvents.PROJECT_SPENDING_REFUSED,
            SharedAuditEvents.SUBSCRIBERS_EXPORTED,
            SharedAuditEvents.INITIATIVE_MIGRATION_REHEARSED);

    private final InitiativeLocks locks;

    LockedStreamCheck(InitiativeLocks locks) {
        this.locks = locks;
    }

    @Override
    public void accept(AuditEntry entry) {
        if (!UNLOCKED.contains(entry.event())) {
            entry.stream().initiative().ifPresent(it -> locks.expectHeld(it, entry.event()));
        }
    }
}
