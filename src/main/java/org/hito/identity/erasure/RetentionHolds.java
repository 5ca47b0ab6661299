package org.hito.identity.erasure;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores retention holds, which stop erasure while a case is open. The calling command checks the permission. */
@Component
public class RetentionHolds {

    private static final Rows<RetentionHold> ROW = Rows.of(RetentionHold.class);

    private final JdbcClient jdbc;
    private final ObjectProvider<ErasablePeople> erasablePeople;
    private final People people;
    private final AuditLog auditLog;
    private final Clock clock;

    RetentionHolds(
            JdbcClient jdbc,
            ObjectProvider<ErasablePeople> erasablePeople,
            People people,
            AuditLog auditLog,
            Clock clock) {
        this.erasablePeople = erasablePeople;
        this.jdbc = jdbc;
        this.people = people;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Active holds first, then the newest. */
    public List<RetentionHold> all() {
        return jdbc.sql("SELECT * FROM keeping_hold ORDER BY lifted_at IS NOT NULL, set_at DESC, id")
                .query(ROW)
                .list();
    }

    /** Whether an active hold blocks all erasure. */
    public boolean onEverything() {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM keeping_hold WHERE about IS NULL AND lifted_at IS NULL)")
                .query(Boolean.class)
                .single();
    }

    /** The active holds that block the erasure of the person with these ids. */
    public List<RetentionHold> on(List<UUID> own) {
        return jdbc.sql(
                        "SELECT * FROM keeping_hold WHERE lifted_at IS NULL AND (about IS NULL OR about = ANY (?)) ORDER BY set_at, id")
                .param(own.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    /** @param about a person or contact, or null for everything */
    public UUID set(@Nullable UUID about, String grounds) {
        UUID by = people.current().id();
        if (about != null
                && erasablePeople.stream().allMatch(it -> it.find(about).isEmpty())) {
            throw new NotFound("problem.person-not-found");
        }
        UUID id = UUID.randomUUID();
        Instant now = clock.instant();
        jdbc.sql("INSERT INTO keeping_hold (id, about, grounds, set_by, set_at) VALUES (?, ?, ?, ?, ?)")
                .param(id)
                .param(about)
                .param(validReason(grounds))
                .param(by)
                .param(Timestamp.from(now))
                .update();
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.HOLD_SET)
                .with("hold", id.toString())
                .with("person", about == null ? null : about.toString())
                .with("grounds", validReason(grounds))
                .with("setAt", now.toString()));
        return id;
    }

    public void lift(UUID id, String grounds) {
        UUID by = people.current().id();
        Instant now = clock.instant();
        int lifted = jdbc.sql(
                        "UPDATE keeping_hold SET lifted_by = ?, lifted_at = ?, lifted_for = ? WHERE id = ? AND lifted_at IS NULL")
                .params(by, Timestamp.from(now), validReason(grounds), id)
                .update();
        if (lifted == 0) {
            boolean known = all().stream().anyMatch(it -> it.id().equals(id));
            throw known ? StateConflict.harmless("problem.hold-lifted") : new NotFound("problem.hold-not-found");
        }
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.HOLD_LIFTED)
                .with("hold", id.toString())
                .with("grounds", validReason(grounds))
                .with("settledAt", now.toString()));
    }

    private static String validReason(String grounds) {
        if (grounds.isBlank()) {
            throw new BadInput("problem.hold-without-grounds");
        }
        return grounds.strip();
    }
}
