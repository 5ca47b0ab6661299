package org.hito.operation.continuity;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.continuity.Backing.Kind;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Lists an initiative's backings (supporting policies, plans and governments) and their end dates for anyone who sees it.
 * Its director adds backings and records how it will continue after each ends.
 */
@Component
public class BackingPreparations {

    /** @param due whether a preparation is needed now */
    @Schema(name = "BackingLine")
    public record Line(Backing backing, boolean due) {}

    private final InitiativeAccess access;
    private final Backings backings;
    private final BackingTable table;
    private final ExpiringBackings expiringBackings;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    BackingPreparations(
            InitiativeAccess access,
            Backings backings,
            BackingTable table,
            ExpiringBackings expiringBackings,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.access = access;
        this.backings = backings;
        this.table = table;
        this.expiringBackings = expiringBackings;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** Earliest end first. */
    public List<Line> lines(UUID initiative) {
        return backings.of(List.of(access.visible(initiative))).stream()
                .map(it -> new Line(it, backings.due(it)))
                .toList();
    }

    /** Only the director records backings and preparations, while the initiative is active. */
    Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().workPermission());
    }

    @Transactional(propagation = Propagation.MANDATORY)
    Backing add(UUID initiative, Kind kind, String name, LocalDate ends) {
        Backing added = new Backing(UUID.randomUUID(), initiative, kind, name, ends, null, null);
        table.store(added, currentUser.person());
        auditLog.record(entry(added, OperationAuditEvents.BACKING_ADDED));
        expiringBackings.openIfDue(added);
        return added;
    }

    /** Replaces an earlier preparation, which stays in the audit log. */
    @Transactional(propagation = Propagation.MANDATORY)
    Backing prepare(Backing backing, String how) {
        Backing prepared = store(backing, how);
        expiringBackings.cancelTask(backing.id());
        return prepared;
    }

    /** Records the preparation that was entered in the backing's task. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void prepareFromTask(UUID id, String how) {
        expiringBackings.backingOfTask(id).ifPresent(it -> store(it, how));
        expiringBackings.taskCompleted(id);
    }

    private Backing store(Backing backing, String how) {
        Backing prepared = backing.prepared(how, clock.instant());
        table.store(prepared, currentUser.person());
        auditLog.record(entry(prepared, OperationAuditEvents.BACKING_PREPARED).with("prepared", how));
        return prepared;
    }

    private static AuditEntry entry(Backing it, String event) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("name", it.name())
                .with("date", it.ends().toString());
    }
}
