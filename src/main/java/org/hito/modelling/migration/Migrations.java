package org.hito.modelling.migration;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.modelling.auditevent.ModellingAuditEvents;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Deployments;
import org.hito.workflow.migration.InitiativeMigrator;
import org.hito.workflow.migration.MigrationBlocked;
import org.hito.workflow.migration.MigrationChange;
import org.hito.workflow.migration.SkippedSteps;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Migrates one initiative's running processes to the active model release, or rehearses that as a dry run. Callers check the
 * permission.
 */
@Component
class Migrations {

    static final int ID_LENGTH = 36;

    private final InitiativeMigrator migrator;
    private final ModelReleases releases;
    private final Deployments deployments;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final MessageSource messages;

    Migrations(
            InitiativeMigrator migrator,
            ModelReleases releases,
            Deployments deployments,
            AuditLog auditLog,
            TransactionTemplate transaction,
            MessageSource messages) {
        this.migrator = migrator;
        this.releases = releases;
        this.deployments = deployments;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.messages = messages;
    }

    /** Runs the migration and rolls it back. */
    @Transactional(propagation = Propagation.NEVER)
    MigrationReport rehearse(UUID initiative, UUID release) {
        MigrationReport report = Objects.requireNonNull(transaction.execute(status -> {
            status.setRollbackOnly();
            lockActive(release);
            try {
                return MigrationReport.of(migrator.migrate(initiative, SkippedSteps.CATCH_UP, ""));
            } catch (ProblemException obstacle) {
                return blocked(obstacle);
            }
        }));
        transaction.executeWithoutResult(status -> auditLog.record(MigrationEvents.entry(
                AuditStream.initiative(initiative),
                SharedAuditEvents.INITIATIVE_MIGRATION_REHEARSED,
                releases.get(release))));
        return report;
    }

    /** @param fingerprint of the rehearsal that the result must match, or null */
    @Transactional(propagation = Propagation.MANDATORY)
    MigrationReport migrate(
            UUID initiative, UUID release, SkippedSteps skipped, String grounds, @Nullable String fingerprint) {
        ModelRelease target = lockActive(release);
        MigrationReport report = MigrationReport.of(migrator.migrate(initiative, skipped, grounds));
        if (report.changes().isEmpty()) {
            return report;
        }
        if (fingerprint != null && !fingerprint.equals(report.fingerprint())) {
            throw StateConflict.harmless("problem.migration.changed");
        }
        auditLog.record(MigrationEvents.entry(
                        AuditStream.initiative(initiative), ModellingAuditEvents.INITIATIVE_MIGRATED, target)
                .with("grounds", grounds)
                .with("skippedSteps", report.skippedSteps()));
        return report;
    }

    MigrationReport blocked(ProblemException obstacle) {
        return MigrationReport.of(List.of(new MigrationChange(
                MigrationChange.Kind.BLOCKED,
                obstacle instanceof MigrationBlocked blocked ? blocked.element() : "",
                messages.getMessage(obstacle.messageKey(), obstacle.args(), LocaleContextHolder.getLocale()))));
    }

    /** No other release can be activated until the transaction ends. */
    private ModelRelease lockActive(UUID id) {
        deployments.lock();
        ModelRelease release = releases.get(id);
        if (release.status() != ReleaseStatus.ACTIVE) {
            throw StateConflict.harmless("problem.migration.not-active");
        }
        return release;
    }
}
