package org.hito.modelling.migration;

import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.auditevent.ModellingAuditEvents;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.Permission;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;

/** Queues a dry run of the migration for every initiative that runs on a given model release. */
@CommandRoute(
        name = "rehearse-bulk-migration",
        summary = "Start rehearsing the migration of all initiatives on this release to the active one",
        page = "/model-releases/{id}/migration/rehearsal",
        back = "/model-releases/{id}/migration",
        status = HttpStatus.ACCEPTED,
        errors = CommandRoute.Errors.ALL)
public class RehearseBulkMigration implements ButtonCommand<ModelRelease, BulkMigrationProgress> {

    private final BulkMigrationQueue queue;
    private final OutdatedProcessFinder outdated;
    private final ModelReleases releases;
    private final People people;
    private final AuditLog auditLog;

    RehearseBulkMigration(
            BulkMigrationQueue queue,
            OutdatedProcessFinder outdated,
            ModelReleases releases,
            People people,
            AuditLog auditLog) {
        this.queue = queue;
        this.outdated = outdated;
        this.releases = releases;
        this.people = people;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(ModelRelease source) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public Permission precondition(ModelRelease source) {
        return queue.progress(source.id()).idle();
    }

    @Override
    public BulkMigrationProgress execute(ModelRelease source) {
        Set<UUID> initiatives = outdated.initiativesOn(source);
        queue.queueRehearsals(
                source.id(),
                releases.active().id(),
                initiatives,
                people.current().id(),
                LocaleContextHolder.getLocale());
        auditLog.record(
                MigrationEvents.entry(AuditStream.SYSTEM, ModellingAuditEvents.MODEL_MIGRATION_REHEARSED, source)
                        .with("count", initiatives.size()));
        return queue.progress(source.id());
    }
}
